// Tests that Otento's own errors carry a stable code and that those of geth and GoQuorum do not.
#include <server/rpc/dispatch/operator_guard.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/testing/fixture.hpp>

#include <gtest/gtest.h>

namespace otento::rpc {
namespace {

class ErrorCodesTest : public testing::RpcTest {
  protected:
    ErrorCodesTest() { restart({.modules = all_modules()}); }

    /// Calls raft_addPeer on a backend that fails with `message`, and returns the error's code.
    std::string code_of_add_peer(const std::string& enode, const std::string& message) {
        backend.membership_answer = {.done = false, .raft_id = 0, .error = message};
        EXPECT_EQ(call("raft_addPeer", "[\"" + enode + "\"]"), "error -32000 " + message);
        return last_error_code;
    }
};

TEST_F(ErrorCodesTest, the_code_is_a_member_of_the_error_data) {
    const std::string response =
        post(R"({"jsonrpc":"2.0","id":1,"method":"miner_stop","params":[]})");
    EXPECT_EQ(testing::member(testing::member(response, "error"), "data"),
              R"({"code":"METHOD_NOT_SUPPORTED"})");
}

TEST_F(ErrorCodesTest, membership_errors_have_a_code_unless_they_are_goquorums) {
    const std::string node = "enode://" + std::string(128, '7') + "@10.0.0.9:30303";
    const std::string enode = node + "?raftport=50400";
    EXPECT_EQ(code_of_add_peer(enode, "the member list is full"), "MEMBERSHIP_CHANGE_FAILED");
    EXPECT_EQ(code_of_add_peer(enode, "learner node can't add peer or learner"), "");
    EXPECT_EQ(code_of_add_peer(enode, "node not part of raft cluster. operations not allowed"), "");
    EXPECT_EQ(code_of_add_peer(node, "enodeId is missing raftport querystring parameter"), "");
    EXPECT_EQ(code_of_add_peer("enode://77", "does not contain node ID"), "");
}

TEST_F(ErrorCodesTest, a_node_that_cannot_catch_up_reports_it) {
    backend.fresh = false;
    EXPECT_TRUE(call("otento_awaitBlock").starts_with("error -32002 "));
    EXPECT_EQ(last_error_code, "FRESHNESS_NOT_REACHED");
}

TEST_F(ErrorCodesTest, a_chain_without_permission_contracts_reports_it) {
    EXPECT_TRUE(call("quorumPermission_orgList").starts_with("error -32601 "));
    EXPECT_EQ(last_error_code, "PERMISSIONS_NOT_CONFIGURED");
}

TEST(ErrorCodes, each_kind_of_unavailable_history_has_its_own) {
    const auto data_of = [](chain::ReadFault::Kind kind) {
        return not_available({.kind = kind, .text = "text"}).data;
    };
    EXPECT_EQ(data_of(chain::ReadFault::not_here), R"({"code":"HISTORY_NOT_DOWNLOADED"})");
    EXPECT_EQ(data_of(chain::ReadFault::unreadable), R"({"code":"HISTORY_UNREADABLE"})");
    EXPECT_EQ(data_of(chain::ReadFault::too_old), R"({"code":"HISTORY_TOO_OLD"})");
}

TEST(ErrorCodes, a_missing_operator_token_has_one) {
    const OperatorGuard guard{.verify = [](std::string_view) { return std::string("missing"); }};
    const auto error = guard.check("raft_addPeer", {.remote = "127.0.0.1", .token_required = true});
    ASSERT_TRUE(error);
    EXPECT_EQ(error->code, UNAUTHORIZED);
    EXPECT_EQ(error->data, R"({"code":"OPERATOR_TOKEN_REQUIRED"})");
}

TEST(ErrorCodes, errors_of_geth_have_no_data) {
    EXPECT_EQ(timed_out().data, "");
    EXPECT_EQ(header_not_found(false).data, "");
    EXPECT_EQ(submit_error("txpool is full", rejection_code(txpool::PoolError::pool_full)).data,
              "");
}

TEST(ErrorCodes, a_node_that_cannot_store_transactions_reports_it) {
    const txpool::Rejection rejection = txpool::Closed{.why = txpool::Closed::Why::shutting_down};
    EXPECT_EQ(submit_error(to_string(rejection), rejection_code(rejection)).data,
              R"({"code":"TRANSACTIONS_NOT_ACCEPTED"})");
}

}  // namespace
}  // namespace otento::rpc
