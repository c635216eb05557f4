#include <common/base/hex.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::rpc {
namespace {

using testing::member;

class GenesisTest : public testing::RpcTest {
  protected:
    GenesisTest() {
        restart({.modules = {"otento"}});
        backend.info.datadir = folder_.path();
    }
    void keep(const std::string& document) const {
        std::filesystem::create_directories(folder_.path() + "/geth");
        std::ofstream(folder_.path() + "/geth/genesis.json", std::ios::binary) << document;
    }

  private:
    const text::testing::TemporaryFolder folder_;
};

TEST_F(GenesisTest, returns_the_stored_file_in_chunks) {
    const std::string piece(size_t{4} << 20, 'a');
    keep(piece + "{}\r\n");
    const std::string first = call("otento_genesis");
    EXPECT_EQ(member(first, "size"), "4194308");
    EXPECT_EQ(member(first, "data").size(), 2 * piece.size() + 4) << "0x and quotes";
    EXPECT_EQ(member(call("otento_genesis", "[4194304]"), "data"), R"("0x7b7d0d0a")");
    EXPECT_EQ(member(call("otento_genesis", "[9999999]"), "data"), R"("0x")");
}

TEST_F(GenesisTest, may_be_absent) {
    EXPECT_NE(call("otento_genesis").find("no genesis file in its data directory"),
              std::string::npos);
    EXPECT_EQ(last_error_code, "GENESIS_FILE_MISSING");
}

}  // namespace
}  // namespace otento::rpc
