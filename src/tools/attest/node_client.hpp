// Calls the attestation methods of one node (docs/reference/attestation-formats.md).
#pragma once

#include <common/client/call.hpp>
#include <common/tlog/note.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::attest {

/// A member's checkpoint and its cosignature, which verifies under the key that it reported.
struct MemberCosignature {
    tlog::Checkpoint checkpoint;
    tlog::Signature signature;
};

/// The result of otento_attestation.
struct NodeAttestation {
    std::string origin;
    std::optional<tlog::VerifierKey> key = {};  ///< Empty while the node is not a member.
    std::optional<std::string> note = {};       ///< The published checkpoint that it serves.
};

/// Trusts no response. An error is temporary if the node may respond later. Not thread-safe.
class NodeClient {
  public:
    explicit NodeClient(std::unique_ptr<client::Transport> transport)
        : transport_(std::move(transport)) {}

    /// @param origin  The log for which the member's key is wanted; empty lets the node choose.
    [[nodiscard]] ToolResult<NodeAttestation> attestation(const std::string& origin = {});
    /// Asks the member to cosign its own first `size` blocks.
    [[nodiscard]] ToolResult<MemberCosignature> cosign(const std::string& origin, uint64_t size);
    /// Returns the number of the block at which the node has halted, or nothing if it has not
    /// halted or does not say.
    [[nodiscard]] std::optional<uint64_t> halted_at();
    /// Gives the node an attested checkpoint, from which it then makes proofs.
    [[nodiscard]] ToolResult<void> publish(const std::string& note);
    [[nodiscard]] ToolResult<tlog::Path> inclusion(uint64_t number, uint64_t size);
    [[nodiscard]] ToolResult<tlog::Path> consistency(uint64_t old_size, uint64_t new_size);
    /// Returns the evidence for `request`, the JSON parameter of otento_proof.
    [[nodiscard]] ToolResult<std::string> evidence(const std::string& request);

    [[nodiscard]] const std::string& endpoint() const noexcept { return transport_->endpoint(); }
    /// Returns the node's own error code for the last call; empty if it returned none.
    [[nodiscard]] const std::string& rejection() const noexcept { return rejection_; }

  private:
    /// Returns the method's result, which is valid until the next call.
    [[nodiscard]] ToolResult<jsonrpc::Value> call(std::string_view method, std::string_view params);
    [[nodiscard]] ToolResult<tlog::Path> call_for_path(std::string_view method, uint64_t first,
                                                       uint64_t second);
    [[nodiscard]] Err<ToolError> invalid_response(std::string_view method) const;

    std::unique_ptr<client::Transport> transport_;
    std::optional<client::Response> response_;
    std::string rejection_;
};

/// Returns a client for each of the comma-separated `endpoints`, of which there must be one or
/// more.
[[nodiscard]] ToolResult<std::vector<NodeClient>> open_nodes(
    const std::string& endpoints, const client::TransportOptions& options);

}  // namespace otento::attest
