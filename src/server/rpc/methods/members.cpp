// Implements otento_members, which lists the cluster's members and can wait for them to change.
#include <common/jsonrpc/decode.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/events/member_waits.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

struct MembersRequest {
    std::string after;
    uint64_t wait_ms = 0;
};

Result<MembersRequest, jsonrpc::Cause> decode_members_request(jsonrpc::Value value) {
    if (!value.is_object()) {
        return Err(jsonrpc::Cause{
            "the parameter must be an object such as {\"after\": REVISION, \"waitMs\": 20000}"});
    }
    MembersRequest out;
    if (const auto after = jsonrpc::find_field(value, "after"); after && !after->is_null()) {
        TRY(out.after, jsonrpc::decode_text(*after));
    }
    if (const auto wait = jsonrpc::find_field(value, "waitMs"); wait && !wait->is_null()) {
        TRY(out.wait_ms,
            jsonrpc::decode_number64(*wait, "waitMs must be a number of milliseconds"));
    }
    return out;
}

void otento_members(Context& context, const Params& params, Reply reply) {
    const auto wanted = params.optional(0, decode_members_request);
    if (!wanted) {
        reply(Err(wanted.error()));
        return;
    }
    const auto answer = [reply = std::move(reply)](const MemberView& view) {
        reply("{\"revision\":\"" + view.revision + "\",\"members\":" + view.members + "}");
    };
    const MembersRequest how = wanted->value_or(MembersRequest{});
    if (how.after.empty()) {
        answer(view_members(context.backend));
        return;
    }
    const uint64_t wait_ms = std::min(how.wait_ms == 0 ? WAIT_MS_MAX : how.wait_ms, WAIT_MS_MAX);
    const uint64_t deadline_ns = context.clock.monotonic_ns() + wait_ms * 1'000'000;
    if (!context.member_waits.add(how.after, deadline_ns, answer)) {
        // Too many clients are waiting, so this one must poll again.
        answer(view_members(context.backend));
    }
}

}  // namespace

void add_member_methods(std::vector<Method>& out) {
    out.push_back({.name = "otento_members",
                   .reads = Reads::nothing,
                   .signature = "[change] -> revision and members",
                   .summary = "Returns the cluster's members and a revision that identifies this "
                              "member list; given {after: revision, "
                              "waitMs}, it first waits up to waitMs (at most 25 seconds) for the "
                              "list to differ from that revision.",
                   .async = otento_members});
}

}  // namespace otento::rpc
