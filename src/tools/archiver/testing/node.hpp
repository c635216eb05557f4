// A node that is a table of blocks, for tests: it can be down, behind, without modules, or lie.
#pragma once

#include <common/base/bytes.hpp>
#include <common/client/transport.hpp>
#include <common/jsonrpc/json.hpp>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace otento::archiver::testing {

/// What a node does; the test changes it while it is asked.
struct NodeScript {
    std::vector<Bytes> blocks;
    std::string genesis = {};  ///< Document; empty: not served.
    uint64_t head = 0;
    bool down = false;
    bool otento = true;                          ///< Serves that module.
    std::map<uint64_t, Bytes> altered_blocks{};  ///< Blocks that it has otherwise.
    std::map<std::string, int> calls{};          ///< How often each method was asked.
    std::optional<uint64_t> generation{};        ///< Empty: otento_status has no such field.
    std::string rules{};  ///< Digest; reported only together with a generation.
    char member = 'a';    ///< The hex digit that fills the key of its only member.
    bool raft = true;     ///< Serves the raft module.
};

class NodeTransport final : public client::Transport {
  public:
    /// @param script  Outlives this.
    NodeTransport(std::string name, NodeScript& script) : name_(std::move(name)), script_(script) {}

    [[nodiscard]] Result<std::string, client::TransportFailure> exchange(
        std::string_view text) override;
    [[nodiscard]] const std::string& endpoint() const noexcept override { return name_; }

  private:
    [[nodiscard]] std::string respond(jsonrpc::Value request);
    /// Empty: there is no such method.
    [[nodiscard]] std::optional<std::string> result_of(const std::string& method,
                                                       jsonrpc::Value params);
    [[nodiscard]] const Bytes& block(uint64_t number) const;

    const std::string name_;
    NodeScript& script_;
};

}  // namespace otento::archiver::testing
