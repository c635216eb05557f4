#include <tools/attest/node_client.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/cli/flag_values.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/tlog/origin.hpp>
#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

namespace otento::attest {
namespace {

using jsonrpc::text_of;

std::string json_string(std::string_view text) {
    return jsonrpc::Writer().string(text).take();
}

}  // namespace

ToolResult<jsonrpc::Value> NodeClient::call(std::string_view method, std::string_view params) {
    auto response = client::call(*transport_, method, params);
    rejection_ = response ? "" : response.error().stable_code;
    if (response && response->result().is_object()) {
        return response_.emplace(*std::move(response)).result();
    }
    if (!response && response.error().transport) {
        return Err(ToolError{
            .code = ATTEST_NODE_UNAVAILABLE, .text = response.error().message, .temporary = true});
    }
    if (response || response.error().kind != client::CallError::Kind::rejected) {
        return invalid_response(method);
    }
    const bool method_off = response.error().code == jsonrpc::METHOD_NOT_FOUND;
    return Err(ToolError{
        .code = rejection_ == "CHECKPOINT_MISMATCH"     ? ATTEST_MEMBER_CONFLICT
                : rejection_ == "TRANSACTION_NOT_FOUND" ? ATTEST_UNKNOWN_TRANSACTION
                                                        : ATTEST_NODE_UNAVAILABLE,
        .text = fmt::format("{} rejected {}: {}{}", endpoint(), method,
                            printable(response.error().message),
                            method_off ? "; the node's --http.api must include otento" : ""),
        .temporary = rejection_ == "NOT_ATTESTED_YET" || rejection_ == "TREE_NOT_READY" ||
                     rejection_ == "BEYOND_HEAD"});
}

Err<ToolError> NodeClient::invalid_response(std::string_view method) const {
    return tool_failure(ATTEST_NODE_UNAVAILABLE,
                        fmt::format("{} sent an invalid response to {}", endpoint(), method));
}

ToolResult<NodeAttestation> NodeClient::attestation(const std::string& origin) {
    TRY(const auto result, call("otento_attestation", origin.empty() ? "" : json_string(origin)));
    NodeAttestation out{.origin = std::string(text_of(result, "origin"))};
    if (auto key = tlog::parse_verifier_key(text_of(result, "verifierKey"))) {
        out.key = *std::move(key);
    }
    if (const auto checkpoint = result.find("checkpoint"); checkpoint && checkpoint->is_object()) {
        out.note = text_of(*checkpoint, "note");
    }
    return out;
}

ToolResult<MemberCosignature> NodeClient::cosign(const std::string& origin, uint64_t size) {
    constexpr std::string_view METHOD = "otento_checkpoint";
    TRY(const auto result, call(METHOD, fmt::format("{},{}", size, json_string(origin))));
    const std::string_view text = text_of(result, "checkpoint");
    const auto checkpoint = tlog::parse_checkpoint(text);
    const auto key = tlog::parse_verifier_key(text_of(result, "verifierKey"));
    const auto lines = tlog::parse_signatures(text_of(result, "cosignature"));
    if (!checkpoint || !key || !lines || lines->size() != 1 || checkpoint->origin != origin ||
        checkpoint->tree.size != size || !tlog::member_id(origin, key->name) ||
        !tlog::verify_signature(*key, text, lines->front())) {
        return invalid_response(METHOD);
    }
    return MemberCosignature{.checkpoint = *checkpoint, .signature = lines->front()};
}

std::optional<uint64_t> NodeClient::halted_at() {
    const auto status = call("otento_status", "");
    if (!status || text_of(*status, "code") != "HALTED") {
        return std::nullopt;
    }
    return jsonrpc::number_of<uint64_t>(*status, "number") + 1;
}

ToolResult<void> NodeClient::publish(const std::string& note) {
    TRY_VOID(call("otento_publishCheckpoint", json_string(note)));
    return {};
}

ToolResult<tlog::Path> NodeClient::call_for_path(std::string_view method, uint64_t first,
                                                 uint64_t second) {
    TRY(const auto result, call(method, fmt::format("{},{}", first, second)));
    tlog::Path out;
    for (const jsonrpc::Value element : jsonrpc::elements_of(result, "path")) {
        const auto hash = fixed_from_hex<Hash::SIZE>(element.text());
        if (!hash) {
            return invalid_response(method);
        }
        out.push_back(*hash);
    }
    return out;
}

ToolResult<tlog::Path> NodeClient::inclusion(uint64_t number, uint64_t size) {
    return call_for_path("otento_inclusion", number, size);
}

ToolResult<tlog::Path> NodeClient::consistency(uint64_t old_size, uint64_t new_size) {
    return call_for_path("otento_consistency", old_size, new_size);
}

ToolResult<std::string> NodeClient::evidence(const std::string& request) {
    TRY(const auto result, call("otento_proof", request));
    return std::string(text_of(result, "evidence"));
}

ToolResult<std::vector<NodeClient>> open_nodes(const std::string& endpoints,
                                               const client::TransportOptions& options) {
    std::vector<std::string> list;
    static_cast<void>(cli::assign(list, endpoints));
    std::vector<NodeClient> out;
    for (const std::string& endpoint : list) {
        auto transport = client::open_transport(endpoint, options);
        if (!transport) {
            return tool_failure(ATTEST_NODE_UNAVAILABLE, transport.error().detail);
        }
        out.emplace_back(*std::move(transport));
    }
    if (out.empty()) {
        return tool_failure(ATTEST_SETUP_INVALID, "--from must list at least one node");
    }
    return out;
}

}  // namespace otento::attest
