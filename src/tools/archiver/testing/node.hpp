// A fake node for tests. It can be down, lag, lack RPC modules or serve altered blocks.
#pragma once

#include <common/base/bytes.hpp>
#include <common/client/transport.hpp>
#include <common/jsonrpc/json.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace otento::archiver::testing {

/// The state and behaviour of a fake node. A test may change it between requests.
struct NodeScript {
    std::vector<Bytes> blocks;
    std::string genesis = {};  ///< The genesis document; empty if the node serves none.
    uint64_t head = 0;
    bool down = false;
    bool otento = true;  ///< Whether the node serves the otento RPC module.
    /// Blocks to serve instead of `blocks`, by number.
    std::map<uint64_t, Bytes> altered_blocks{};
    std::map<std::string, int> calls{};    ///< Number of calls to each RPC method.
    std::optional<uint64_t> generation{};  ///< Generation in otento_status; empty omits the field.
    std::string rules{};    ///< Digest of the chain rules, reported only with a generation.
    char member = 'a';      ///< The hex digit that fills the key of its only member.
    bool raft = true;       ///< Whether the node serves the raft RPC module.
    std::string unready{};  ///< The code in otento_status if the node is not ready.
    uint64_t chain_id = 0;  ///< 0 if the node does not serve eth_chainId.
};

class NodeTransport final : public client::Transport {
  public:
    /// Creates a transport to a fake node. `script` must outlive it.
    NodeTransport(std::string name, NodeScript& script) : name_(std::move(name)), script_(script) {}

    [[nodiscard]] Result<std::string, client::TransportFailure> exchange(
        std::string_view text) override;
    [[nodiscard]] const std::string& endpoint() const noexcept override { return name_; }

  private:
    [[nodiscard]] std::string respond(jsonrpc::Value request);
    /// Returns a method's result as JSON, or nothing if the node does not serve the method.
    [[nodiscard]] std::optional<std::string> result_of(const std::string& method,
                                                       jsonrpc::Value params);
    [[nodiscard]] const Bytes& block(uint64_t number) const;

    const std::string name_;
    NodeScript& script_;
};

}  // namespace otento::archiver::testing
