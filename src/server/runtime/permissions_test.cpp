#include <server/runtime/permissions.hpp>

#include <common/base/hex.hpp>
#include <common/base/logger.hpp>
#include <common/disk/testing/temporary_directory.hpp>
#include <ledger/config/static_nodes.hpp>

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

namespace otento::runtime {
namespace {

const std::string ALLOWED = "permissioned-nodes.json";
const std::string DENIED = "disallowed-nodes.json";

class PermissionsTest : public ::testing::Test {
  protected:
    PermissionsTest() { logger::set_level(logger::Level::off); }
    ~PermissionsTest() override { logger::set_level(logger::Level::info); }

    static p2p::NodeKey key(uint8_t n) {
        p2p::NodeKey out;
        out.bytes.fill(n);
        return out;
    }
    void write(const std::string& name, const std::string& text) const {
        std::ofstream(directory.path() + "/" + name) << text;
    }
    static std::string list(const std::vector<uint8_t>& keys) {
        std::vector<config::Enode> nodes;
        for (const uint8_t n : keys) {
            nodes.push_back(
                {.node_id = key(n), .host = "h", .tcp_port = n, .discport = 0, .raft_port = n});
        }
        return config::print_static_nodes(nodes);
    }

    disk::testing::TemporaryDirectory directory;
};

TEST_F(PermissionsTest, off_everybody_is_let_in) {
    EXPECT_TRUE(Permissions(directory.path(), false).permits(key(1)));
}

TEST_F(PermissionsTest, only_the_listed_are_let_in_and_edits_count_at_once) {
    Permissions permissions(directory.path(), true);
    EXPECT_FALSE(permissions.permits(key(1))) << "no list, nobody";
    write(ALLOWED, list({1, 2}));
    EXPECT_TRUE(permissions.permits(key(1)));
    EXPECT_FALSE(permissions.permits(key(3)));
    write(ALLOWED, list({1, 3}));
    EXPECT_FALSE(permissions.permits(key(2)));
    EXPECT_TRUE(permissions.permits(key(3)));
    write(DENIED, list({1}));
    EXPECT_FALSE(permissions.permits(key(1))) << "the deny list wins";
    EXPECT_TRUE(permissions.permits(key(3)));
    write(DENIED, "[]");
    EXPECT_TRUE(permissions.permits(key(1)));
    write(ALLOWED, "[]");
    EXPECT_FALSE(permissions.permits(key(1))) << "a list that can be read forbids";
}

TEST_F(PermissionsTest, what_cannot_be_read_changes_nothing_while_the_node_runs) {
    write(ALLOWED, list({1, 2, 3}));
    write(DENIED, list({3}));
    Permissions permissions(directory.path(), true);
    const std::string whole = list({1, 2, 4});
    for (const std::string& slip :
         {std::string(), std::string("\n"), whole.substr(0, whole.size() / 2),
          whole.substr(0, whole.size() - 3) + ",\n]\n", std::string("{}"),
          std::string("\0\0", 2)}) {
        for (const std::string& name : {ALLOWED, DENIED}) {
            write(name, slip);
            EXPECT_TRUE(permissions.permits(key(1))) << name << ": " << slip;
            EXPECT_TRUE(permissions.permits(key(2)));
            EXPECT_FALSE(permissions.permits(key(3)));
            EXPECT_FALSE(permissions.permits(key(4)));
        }
    }
    for (const std::string& name : {ALLOWED, DENIED}) {
        std::filesystem::remove(directory.path() + "/" + name);
        EXPECT_TRUE(permissions.permits(key(1)));
        EXPECT_FALSE(permissions.permits(key(3)));
        std::filesystem::create_directory(directory.path() + "/" + name);
        EXPECT_TRUE(permissions.permits(key(1)));
        EXPECT_FALSE(permissions.permits(key(3)));
        std::filesystem::remove(directory.path() + "/" + name);
    }
    write(ALLOWED, whole);
    write(DENIED, "[]");
    EXPECT_TRUE(permissions.permits(key(4))) << "repaired, it counts again";
    EXPECT_FALSE(permissions.permits(key(3)));
}

TEST_F(PermissionsTest, an_entry_that_names_no_node_takes_nobody_out_of_the_list) {
    write(ALLOWED, list({1, 2}));
    Permissions permissions(directory.path(), true);
    std::string slip = list({1, 2, 3});
    slip.erase(slip.find("0202"), 1);  // A digit of node 2 is missing.
    write(ALLOWED, slip);
    EXPECT_TRUE(permissions.permits(key(1)));
    EXPECT_TRUE(permissions.permits(key(2)));
    EXPECT_TRUE(permissions.permits(key(3))) << "good entries count";
    write(ALLOWED, list({1, 3}));
    EXPECT_FALSE(permissions.permits(key(2)));
}

TEST_F(PermissionsTest, at_the_start_good_entries_count_and_a_broken_file_lets_nobody_in) {
    std::string slip = list({1, 2});
    slip.erase(slip.find("0202"), 1);
    write(ALLOWED, slip);
    EXPECT_TRUE(Permissions(directory.path(), true).permits(key(1)));
    EXPECT_FALSE(Permissions(directory.path(), true).permits(key(2)));
    write(ALLOWED, "[");
    EXPECT_FALSE(Permissions(directory.path(), true).permits(key(1)));
    write(ALLOWED, list({1, 2}));
    write(DENIED, "[");
    EXPECT_FALSE(Permissions(directory.path(), true).permits(key(1))) << "it might be denied";
}

TEST_F(PermissionsTest, lists_may_have_doubles_blanks_no_raftport_and_any_encoding) {
    const std::string id = to_hex(key(1));
    write(ALLOWED, "\xef\xbb\xbf[\"enode://" + id + "@10.0.0.1:21000\",\r\n \"\",\r\n \"ENODE://" +
                       id + "@10.0.0.1:21000\"]\r\n");
    EXPECT_TRUE(Permissions(directory.path(), true).permits(key(1)));
}

}  // namespace
}  // namespace otento::runtime
