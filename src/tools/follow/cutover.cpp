#include <tools/follow/cutover.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/node_key.hpp>
#include <ledger/config/static_nodes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <filesystem>

namespace otento::follow {
namespace {

constexpr uint32_t RETRY_MS = 500;

class Cutover {
  public:
    Cutover(chain::Chain& chain, Source& source, const CutoverOptions& options)
        : chain_(chain), source_(source), options_(options) {}

    CutoverReport run() {
        if (choose_height() && copy_rest() && compare_head()) {
            check_quiet();
            check_pool();
            check_members();
        }
        return std::move(report_);
    }

  private:
    bool say(Verdict verdict, std::string text) {
        report_.items.push_back({verdict, std::move(text)});
        return verdict != Verdict::failed;
    }

    bool choose_height() {
        if (options_.height) {
            report_.number = *options_.height;
        } else {
            const auto head = source_.head_number();
            if (!head) {
                return say(Verdict::failed, head.error().text);
            }
            report_.number = *head;
        }
        if (chain_.head_number() > report_.number) {
            return say(Verdict::failed, fmt::format("the data directory already has block {}, "
                                                    "which is after the requested cutover block {}",
                                                    chain_.head_number(), report_.number));
        }
        return say(
            Verdict::ok,
            fmt::format("the cutover block is {}, the last block to be copied from the source",
                        report_.number));
    }

    bool copy_rest() {
        Follower follower(chain_, source_,
                          {.until = report_.number, .rules_found = options_.rules_found});
        uint32_t waited_ms = 0;
        for (;;) {
            const FollowStatus& status = follower.step();
            switch (status.state) {
                case FollowState::done:
                    return say(Verdict::ok,
                               fmt::format("all blocks up to {} have been copied and executed",
                                           report_.number));
                case FollowState::copying:
                    waited_ms = 0;
                    break;
                case FollowState::lie:
                case FollowState::failed:
                    return say(Verdict::failed, status.text);
                case FollowState::level:
                case FollowState::unreachable:
                    if (waited_ms >= options_.patience_ms || !options_.pause(RETRY_MS)) {
                        return say(Verdict::failed,
                                   fmt::format("copied up to block {} of {}, but the source "
                                               "delivers no further blocks{}{}",
                                               status.number, report_.number,
                                               status.text.empty() ? "" : ": ", status.text));
                    }
                    waited_ms += RETRY_MS;
                    break;
            }
        }
    }

    bool compare_head() {
        const auto named = source_.header(report_.number);
        if (!named || !*named) {
            return say(Verdict::failed,
                       named ? fmt::format("the source has no block {}", report_.number)
                             : named.error().text);
        }
        const auto head = chain_.head();
        if ((*named)->hash != head->hash ||
            (*named)->state_root != head->block->header.state_root) {
            return say(
                Verdict::failed,
                fmt::format("block {} has the hash {} in the data directory, but {} at the source",
                            report_.number, to_hex0x(head->hash), to_hex0x((*named)->hash)));
        }
        return say(Verdict::ok, fmt::format("block {} has the hash {} and the state root {} in "
                                            "both the data directory and the source",
                                            report_.number, to_hex0x(head->hash),
                                            to_hex0x(head->block->header.state_root)));
    }

    void check_quiet() {
        options_.pause(options_.quiet_ms);
        const auto head = source_.head_number();
        if (!head) {
            say(Verdict::note, fmt::format("the source no longer responds, so the cutover could "
                                           "not check it for newer blocks: {}",
                                           head.error().text));
        } else if (*head > report_.number) {
            say(options_.leave_behind ? Verdict::note : Verdict::failed,
                fmt::format("the source has advanced to block {}, so the blocks after {} would be "
                            "lost; stop the source's clients and run the cutover again",
                            *head, report_.number));
        } else {
            say(Verdict::ok,
                fmt::format("the source has minted no block for {} ms, as the cutover requires",
                            options_.quiet_ms));
        }
    }

    void check_pool() {
        const auto waiting = source_.waiting_transactions();
        if (!waiting || !*waiting) {
            say(Verdict::note,
                "the source does not serve txpool_status; check manually that it has no pending "
                "transactions");
        } else if (**waiting != 0) {
            say(Verdict::failed, fmt::format("{} transactions are pending in the source's pool and "
                                             "would be lost; wait until they are in blocks",
                                             **waiting));
        } else {
            say(Verdict::ok, "the source's pool has no pending transactions");
        }
    }

    void check_members() {
        const auto members = source_.members();
        if (!members || !*members) {
            say(Verdict::note,
                "the source does not serve raft_cluster, so its number of members was not checked");
            return;
        }
        report_.members = (*members)->size();
        say(Verdict::ok, fmt::format("the source's cluster has {} members", *report_.members));
    }

    chain::Chain& chain_;
    Source& source_;
    const CutoverOptions& options_;
    CutoverReport report_;
};

}  // namespace

bool CutoverReport::passed() const noexcept {
    return std::ranges::none_of(
        items, [](const CheckItem& item) { return item.verdict == Verdict::failed; });
}

CutoverReport cut_over(chain::Chain& chain, Source& source, const CutoverOptions& options) {
    return Cutover(chain, source, options).run();
}

void check_member_identity(const std::string& datadir, CutoverReport& report) {
    const auto nodes = config::load_static_nodes(datadir);
    if (!nodes || nodes->empty()) {
        report.items.push_back(
            {Verdict::failed,
             nodes ? "static-nodes.json is missing: copy it from the source into the data "
                     "directory, because its order determines the members' Raft IDs"
                   : nodes.error().message});
        return;
    }
    std::error_code error;
    const std::string path = config::node_key_path(datadir);
    if (!std::filesystem::exists(path, error)) {
        report.items.push_back(
            {Verdict::failed,
             fmt::format("{} is missing: copy the source's node key, which identifies this member",
                         path)});
        return;
    }
    const auto key = config::read_node_key(path);
    const auto public_key = key ? crypto::public_key(*key) : std::nullopt;
    const auto id = public_key ? config::raft_id_by_position(*nodes, *public_key)
                               : Result<uint64_t, config::Error>(
                                     Err(config::Error{fmt::format("{} is not a node key", path)}));
    if (!id) {
        report.items.push_back({Verdict::failed, id.error().message});
        return;
    }
    report.items.push_back(
        {Verdict::ok, fmt::format("this node will start with Raft ID {}, taken from "
                                  "static-nodes.json, which lists {} members",
                                  *id, nodes->size())});
    if (report.members && *report.members != nodes->size()) {
        report.items.push_back(
            {Verdict::note,
             fmt::format("static-nodes.json lists {} members, but the source's cluster has {}",
                         nodes->size(), *report.members)});
    }
}

}  // namespace otento::follow
