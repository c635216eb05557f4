// Implements otento_autopilot, otento_setAutopilot and otento_reportGone, which show and control
// automatic membership management.
#include <common/base/ascii.hpp>
#include <common/jsonrpc/decode.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

using autopilot::Settings;
using jsonrpc::Value;

constexpr std::string_view NO_MEMBER =
    "autopilot is not available: this node is not a cluster member, or etcd orders its blocks";

void write_settings(Writer& out, const Settings& settings) {
    out.key("enabled").boolean(settings.enabled);
    out.key("minVoters").number(settings.voters_min);
    out.key("maxVoters").number(settings.voters_max);
    out.key("stableSeconds").number(settings.stable_ms / 1000);
    out.key("forgetAfterSeconds").number(settings.forget_after_ms / 1000);
}

void write_record(Writer& out, const autopilot::Record& record, uint64_t now_ms) {
    const autopilot::Member& member = record.member;
    const auto seconds = [now_ms](uint64_t since_ms) {
        return since_ms == 0 ? 0 : (now_ms - since_ms) / 1000;
    };
    out.begin_object();
    out.key("raftId").number(member.id);
    out.key("voter").boolean(member.voter);
    out.key("spare").boolean(!member.voter && member.spare);
    out.key("gone").boolean(member.marked_failed);
    out.key("answers").boolean(member.reachable);
    out.key("inSync").boolean(member.in_sync);
    out.key("silentSeconds").number(seconds(record.unreachable_since_ms));
    out.key("inSyncSeconds").number(seconds(record.in_sync_since_ms));
    out.end_object();
}

Result<void, Error> otento_autopilot(Context& context, const Params&, Writer& out) {
    const auto view = context.backend.autopilot();
    if (!view) {
        return Err(coded_error(error_codes::AUTOPILOT_UNAVAILABLE, std::string(NO_MEMBER)));
    }
    out.begin_object();
    write_settings(out, view->settings);
    out.key("decides");
    if (view->leader == 0) {
        out.null();
    } else {
        out.number(view->leader);
    }
    out.key("next").begin_object();
    out.key("action").string(to_string(view->next.action));
    if (view->next.id != 0) {
        out.key("raftId").number(view->next.id);
    }
    out.key("why").string(view->next.reason);
    out.end_object();
    out.key("members").begin_array();
    for (const autopilot::Record& record : view->members) {
        write_record(out, record, view->seen_ms);
    }
    out.end_array();
    out.key("decisions").begin_array();
    for (const auto& [ago_ms, text] : view->decisions) {
        out.begin_object();
        out.key("secondsAgo").number(ago_ms / 1000);
        out.key("text").string(text);
        out.end_object();
    }
    out.end_array();
    out.end_object();
    return {};
}

struct SettingsUpdate {
    std::optional<bool> enabled{};
    std::optional<uint64_t> voters_min{};
    std::optional<uint64_t> voters_max{};
    std::optional<uint64_t> stable_seconds{};
    std::optional<uint64_t> forget_after_seconds{};
};

Result<SettingsUpdate, jsonrpc::Cause> decode_settings_update(Value value) {
    const std::string wanted =
        R"(want an object such as {"enabled": true, "minVoters": 3, "maxVoters": 5, )"
        R"("stableSeconds": 10, "forgetAfterSeconds": 0})";
    if (!value.is_object()) {
        return jsonrpc::cause(wanted);
    }
    SettingsUpdate out;
    for (auto member = value.begin(); member != value.end(); ++member) {
        const std::string_view key = member.key();
        const auto is = [key](std::string_view name) { return equal_ignoring_case(key, name); };
        if (is("enabled")) {
            TRY(out.enabled, jsonrpc::decode_bool(*member));
            continue;
        }
        std::optional<uint64_t>* const number = is("minVoters")       ? &out.voters_min
                                                : is("maxVoters")     ? &out.voters_max
                                                : is("stableSeconds") ? &out.stable_seconds
                                                : is("forgetAfterSeconds")
                                                    ? &out.forget_after_seconds
                                                    : nullptr;
        if (number == nullptr) {
            return jsonrpc::cause("unknown setting \"" + std::string(key) + "\": " + wanted);
        }
        TRY(*number, jsonrpc::decode_number64(*member, std::string(key) + ": expected a number"));
    }
    return out;
}

Settings changed(Settings settings, const SettingsUpdate& update) {
    // About 300 years; prevents overflow in milliseconds.
    constexpr uint64_t SECONDS_MAX = 10'000'000'000;
    settings.enabled = update.enabled.value_or(settings.enabled);
    settings.voters_min = update.voters_min.value_or(settings.voters_min);
    settings.voters_max = update.voters_max.value_or(settings.voters_max);
    if (update.stable_seconds) {
        settings.stable_ms = std::min(*update.stable_seconds, SECONDS_MAX) * 1000;
    }
    if (update.forget_after_seconds) {
        settings.forget_after_ms = std::min(*update.forget_after_seconds, SECONDS_MAX) * 1000;
    }
    return settings;
}

void change(Context& context, MembershipCall call, Reply reply, std::string result) {
    context.backend.change_membership(
        std::move(call),
        [reply = std::move(reply), result = std::move(result)](const MembershipAnswer& answer) {
            reply(answer.done ? Outcome(result) : Outcome(Err(membership_error(answer.error))));
        });
}

void otento_set_autopilot(Context& context, const Params& params, Reply reply) {
    const auto update = params.required(0, decode_settings_update);
    const auto view = context.backend.autopilot();
    if (!update || !view) {
        reply(Err(!update
                      ? update.error()
                      : coded_error(error_codes::AUTOPILOT_UNAVAILABLE, std::string(NO_MEMBER))));
        return;
    }
    const Settings settings = changed(view->settings, *update);
    Writer result;
    result.begin_object();
    write_settings(result, settings);
    result.end_object();
    change(context, {.action = MembershipCall::Action::set_autopilot, .settings = settings},
           std::move(reply), result.take());
}

void otento_report_failed(Context& context, const Params& params, Reply reply) {
    const auto id = params.required(0, jsonrpc::decode_raft_id);
    if (!id) {
        reply(Err(id.error()));
        return;
    }
    change(context, {.action = MembershipCall::Action::report_gone, .raft_id = *id},
           std::move(reply), "true");
}

}  // namespace

void add_autopilot_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_autopilot",
                   .reads = Reads::nothing,
                   .signature = "-> settings, member health and decisions",
                   .summary = "Returns the autopilot's settings, its view of each member's health, "
                              "and its next and recent membership decisions.",
                   .sync = otento_autopilot});
    out.push_back({.name = "otento_setAutopilot",
                   .reads = Reads::nothing,
                   .signature = "settings -> all settings after the change",
                   .summary = "Changes the given autopilot settings for the entire cluster and "
                              "returns all settings once the change is committed.",
                   .async = otento_set_autopilot,
                   .changes_cluster = true});
    out.push_back({.name = "otento_reportGone",
                   .reads = Reads::nothing,
                   .signature = "raft ID -> true",
                   .summary = "Reports that a member and its disk have failed permanently, so that "
                              "the autopilot can replace it.",
                   .async = otento_report_failed,
                   .changes_cluster = true});
}

}  // namespace otento::rpc
