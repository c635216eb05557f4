#include <cluster/sync/cosignature_tally.hpp>

#include <cluster/sync/member_directory.hpp>
#include <common/base/printable.hpp>
#include <common/tlog/origin.hpp>

#include <fmt/core.h>

namespace otento::sync {
namespace {

constexpr uint32_t COSIGNATURE_TIMEOUT_MS = 5'000;
constexpr size_t REJECTION_BYTES_SHOWN = 400;

}  // namespace

Result<void, std::string> CosignatureTally::add(const HeadCosignature& response) {
    if (!response.rejection.empty()) {
        return Err(printable(response.rejection.substr(0, REJECTION_BYTES_SHOWN)));
    }
    const auto note = tlog::parse_note(response.note);
    const auto checkpoint = tlog::parse_checkpoint(note ? note->text : std::string());
    if (!note || !checkpoint) {
        return Err(std::string("its response is not a signed checkpoint"));
    }
    auto found = tlog::find_cosigners(policy_, *note);
    if (!found) {
        return Err(found.error().message);
    }
    // Outside witnesses have not executed the blocks, and a member's key is valid for one origin.
    std::erase_if(*found, [&](const tlog::Cosigner& cosigner) {
        const tlog::Witness& witness = policy_.witnesses[cosigner.witness];
        return !witness.is_member || !tlog::member_id(checkpoint->origin, witness.key.name);
    });
    if (found->empty()) {
        return Err(std::string("it cosigned with a key that the policy does not list"));
    }
    if (checkpoint->tree.size != size_ ||
        !tlog::verify_inclusion(leaf_, size_ - 1, response.path, checkpoint->tree)) {
        return Err(std::string("it cosigned a tree that ends in another block"));
    }
    std::vector<tlog::Cosigner>& counted = cosigners_[note->text];
    counted.insert(counted.end(), found->begin(), found->end());
    return {};
}

Result<void, std::string> CosignatureTally::request(const Dialer& dialer,
                                                    const raft::Configuration& configuration,
                                                    const tlog::Witness& witness) {
    GetCosignature question{.size = size_};
    const raft::Member* member = nullptr;
    for (const tlog::PolicyLog& log : policy_.logs) {
        if (const auto raft_id = tlog::member_id(log.key.name, witness.key.name)) {
            question.origin = log.key.name;
            member = configuration.find(*raft_id);
        }
    }
    const auto endpoint = member == nullptr ? std::nullopt : to_endpoint(*member);
    if (!endpoint) {
        return Err(std::string("the cluster has no member with its Raft ID"));
    }
    if (endpoint->node_key == dialer.own_key) {
        return Err(std::string("it is this node"));
    }
    TRY(const auto peer, dialer.dial(endpoint->host, endpoint->p2p_port));
    TRY(const Bytes body, peer->ask(encode_request(question), COSIGNATURE_TIMEOUT_MS));
    const auto response = decode_head_cosignature(body);
    if (!response) {
        return Err(std::string("its response is malformed"));
    }
    return add(*response);
}

void CosignatureTally::collect(const Dialer& dialer, const raft::Configuration& configuration) {
    for (size_t i = 0; i < policy_.witnesses.size() && !threshold_met(); ++i) {
        if (policy_.witnesses[i].is_member && !has_cosigned(i)) {
            const auto counted = request(dialer, configuration, policy_.witnesses[i]);
            problems_[i] = counted ? "it sent another member's cosignature" : counted.error();
        }
    }
}

bool CosignatureTally::has_cosigned(size_t witness) const {
    return std::ranges::any_of(cosigners_, [&](const auto& entry) {
        return std::ranges::find(entry.second, witness, &tlog::Cosigner::witness) !=
               entry.second.end();
    });
}

bool CosignatureTally::threshold_met() const {
    return std::ranges::any_of(cosigners_, [&](const auto& entry) {
        return tlog::member_threshold_met(policy_, entry.second);
    });
}

std::string CosignatureTally::missing() const {
    std::string out;
    for (const auto& [witness, problem] : problems_) {
        if (!has_cosigned(witness)) {
            out += fmt::format("{}{} ({})", out.empty() ? "" : "; ",
                               printable(policy_.witnesses[witness].name), problem);
        }
    }
    return out.empty() ? "none, but the members cosigned different trees" : out;
}

}  // namespace otento::sync
