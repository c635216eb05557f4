// The standard's JSON-RPC round trips (archives rpc-*): import the chain by
// executing it, send each request, compare answers as JSON values. Messages of errors are not
// compared.
#include <server/rpc/testing/archive.hpp>
#include <server/rpc/testing/fixture.hpp>
#include <server/rpc/testing/json_difference.hpp>

#include <gtest/gtest.h>

#include <fstream>
#include <set>

namespace otento::rpc {
namespace {

/// Members that older sets have and the newest does not, and the other way round.
bool may_be_missing(std::string_view key, jsonrpc::Value /*value*/) {
    return key == "totalDifficulty" || key == "blockTimestamp";
}

/// One set of the standard: its chain behind a dispatcher.
class RoundTrips : public ::testing::TestWithParam<const char*> {
  protected:
    void load(const testing::Archive& archive) {
        const auto tests = archive.root() / "tests";
        ASSERT_NO_FATAL_FAILURE(
            testing::import_chain(tests / "genesis.json", tests / "chain.rlp", chain_));
        backend_ = std::make_unique<testing::FakeBackend>(chain_);
        backend_->highest = chain_->head_number();
        backend_->network = chain_->config().chain_id;
        for (const auto& method : all_methods()) {
            known_.emplace(method.name);
        }
        interests_ = std::make_unique<Interests>(*backend_, clock_, confirmations_, [] {});
        dispatcher_ = std::make_unique<Dispatcher>(
            *backend_, clock_, *interests_,
            Options{.modules = {"eth", "net", "web3", "debug", "txpool"}});
    }

    std::string answer(std::string request) {
        std::string out;
        dispatcher_->handle(std::move(request), [&](std::string text) { out = std::move(text); });
        return out;
    }

    /// What is wrong with one file, "" if nothing, "skip" and why.
    std::string run(const std::filesystem::path& path) {
        std::ifstream in(path);
        std::string request;
        bool is_example = false;
        for (std::string line; std::getline(in, line);) {
            is_example |= line.find("speconly:") != std::string::npos;
            if (line.starts_with(">> ")) {
                request = line.substr(3);
                const auto document = jsonrpc::parse(request);
                const std::string method(document->root().find("method")->text());
                if (!known_.contains(method)) {
                    return "skip: no " + method;
                }
                if (is_example &&
                    !method.starts_with("debug_trace")) {  // Those are geth's, as ours.
                    return "skip: an example only";
                }
            } else if (line.starts_with("<< ")) {
                const auto theirs = jsonrpc::parse(line.substr(3));
                const auto ours = jsonrpc::parse(answer(request));
                EXPECT_TRUE(theirs && ours);
                const auto found = testing::difference(ours->root(), theirs->root(),
                                                       {.may_be_missing = may_be_missing});
                if (!found.empty()) {
                    return found;
                }
            }
        }
        return "";
    }

    std::shared_ptr<testing::FakeChain> chain_;
    std::unique_ptr<testing::FakeBackend> backend_;
    testing::FakeClock clock_;
    Confirmations confirmations_{clock_, 0};
    std::unique_ptr<Interests> interests_;
    std::unique_ptr<Dispatcher> dispatcher_;
    std::set<std::string, std::less<>> known_;
};

/// Files whose answer we give differently, and why.
const std::map<std::string, std::string> EXPECTED = {
    {"eth_sendRawTransaction/send-blob-tx.io", "our chains carry no blobs"},
    {"eth_estimateGas/estimate-simple-contract.io", "0.8 % above the least, as newer geths are"},
    {"eth_getProof/get-account-proof-with-storage.io",
     "a short key is a quantity, as the newest set says"},
    {"eth_getStorage/get-storage-invalid-key-too-large.io", "-32602, as the newest set says"},
    {"eth_getStorage/get-storage-invalid-key.io", "-32602, as the newest set says"},
    {"eth_getStorageAt/get-storage-invalid-key-too-large.io", "-32602, as the newest set says"},
    {"eth_getStorageAt/get-storage-invalid-key.io", "-32602, as the newest set says"},
};

TEST_P(RoundTrips, agree_with_the_standard) {
    const testing::Archive archive(GetParam());
    if (!archive.present()) {
        GTEST_SKIP() << "vectors/ethereum/" << GetParam() << ".tar.zst is absent";
    }
    ASSERT_NO_FATAL_FAILURE(load(archive));
    size_t passed = 0;
    std::map<std::string, size_t> skipped;
    for (const auto& path : archive.files("tests", ".io")) {
        const std::string name =
            path.parent_path().filename().string() + "/" + path.filename().string();
        const std::string found = run(path);
        if (found.starts_with("skip")) {
            ++skipped[found];
        } else if (found.empty()) {
            ++passed;
        } else if (!EXPECTED.contains(name)) {
            ADD_FAILURE() << name << " " << found;
        }
    }
    std::string report = std::string(GetParam()) + ": " + std::to_string(passed) + " passed";
    for (const auto& [why, count] : skipped) {
        report += "; " + why + " " + std::to_string(count);
    }
    RecordProperty("report", report);
    std::puts(report.c_str());
    EXPECT_GT(passed, 0u);
}

INSTANTIATE_TEST_SUITE_P(Standard, RoundTrips,
                         ::testing::Values("rpc-shanghai", "rpc-cancun", "rpc-prague", "rpc-bpo2"),
                         [](const auto& set) {
                             std::string name = set.param;
                             std::replace(name.begin(), name.end(), '-', '_');
                             return name;
                         });

}  // namespace
}  // namespace otento::rpc
