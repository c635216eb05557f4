// A small chain and a dispatcher on it, for tests that read like requests and answers.
#pragma once

#include <server/rpc/dispatch/dispatcher.hpp>
#include <server/rpc/testing/fake_backend.hpp>

#include <gtest/gtest.h>

#include <filesystem>

namespace otento::rpc::testing {

/// Our rules with all forks up to Cancun at genesis; one rich account and three contracts.
[[nodiscard]] types::Genesis test_genesis();

extern const Hash SECRET_KEY;       ///< Of RICH.
extern const Address RICH;          ///< Balance 10 ether.
extern const Address LOGGER;        ///< Emits one log; its topic is the first word of the input.
extern const Address REVERTER;      ///< Reverts with its input.
extern const Address READER;        ///< Returns its slot 0, which is 42.
extern const Address INVALID_CODE;  ///< Runs the INVALID opcode.

/// A signed legacy transaction of price 0.
[[nodiscard]] types::Transaction transfer(uint64_t nonce, const std::optional<Address>& to,
                                          Bytes data = {}, uint64_t gas = 100'000);

/// The chain of an Ethereum genesis document and a file of RLP blocks, executed. Fails the test
/// where a block is refused.
void import_chain(const std::filesystem::path& genesis, const std::filesystem::path& blocks,
                  std::shared_ptr<FakeChain>& out);

class RpcTest : public ::testing::Test {
  protected:
    RpcTest() : backend(std::make_shared<FakeChain>(test_genesis())) { restart({}); }

    /// A new dispatcher with other options.
    void restart(Options options, std::vector<Method> methods = all_methods()) {
        dispatcher = std::make_unique<Dispatcher>(backend, clock, interests, std::move(options),
                                                  std::move(methods));
    }
    FakeChain& chain() { return *backend.chain; }

    /// The answer to a body; fails if it did not come at once.
    std::string post(std::string body);
    /// `result` of a call as JSON text, or "error CODE MESSAGE [DATA]". A stable error code in the
    /// data is stored in `last_error_code` instead.
    std::string call(std::string_view method, std::string_view params = "[]");

    std::string last_error_code;  ///< `error.data.code` of the last call(); empty if it had none.
    FakeBackend backend;
    FakeClock clock;
    size_t wakes = 0;
    Confirmations confirmations{clock, 12};
    Interests interests{backend, clock, confirmations, [this] { ++wakes; }};
    std::unique_ptr<Dispatcher> dispatcher;
};

/// Text of a JSON value, scalars raw: members in the order they came.
[[nodiscard]] std::string compact(jsonrpc::Value value);
/// Member of a JSON object given as text, as text; "absent" if it has none.
[[nodiscard]] std::string member(const std::string& json, std::string_view key);
/// Bytes as they stand in JSON.
[[nodiscard]] std::string quoted(BytesView bytes);

}  // namespace otento::rpc::testing
