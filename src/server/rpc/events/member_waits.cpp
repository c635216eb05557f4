#include <server/rpc/events/member_waits.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <server/rpc/cluster_form.hpp>

#include <algorithm>
#include <iterator>

namespace otento::rpc {
namespace {

constexpr std::chrono::milliseconds POLL_INTERVAL{250};
constexpr std::chrono::milliseconds IDLE_INTERVAL = std::chrono::hours(1);
constexpr size_t REVISION_BYTES = 8;

}  // namespace

MemberView view_members(const Backend& backend) {
    jsonrpc::Writer out;
    write_cluster_sync(out, backend.raft_cluster(), backend.view()->head_number());
    MemberView view{.members = out.take(), .revision = {}};
    const Hash digest = crypto::keccak256(bytes_of(view.members));
    view.revision = to_hex0x(BytesView(digest).first(REVISION_BYTES));
    return view;
}

bool MemberWaits::add(const std::string& after, uint64_t deadline_ns, Done done) {
    const bool added = waiting_.with([&](std::vector<Waiter>& all) {
        if (all.size() == WAITING_MAX) {
            return false;
        }
        all.push_back({.after = after, .deadline_ns = deadline_ns, .done = std::move(done)});
        return true;
    });
    wake_();
    return added;
}

std::chrono::milliseconds MemberWaits::announce() {
    if (waiting_.with([](const auto& all) { return all.empty(); })) {
        return IDLE_INTERVAL;
    }
    const MemberView now = view_members(backend_);
    const uint64_t now_ns = clock_.monotonic_ns();
    std::vector<Waiter> due;
    const bool more = waiting_.with([&](std::vector<Waiter>& all) {
        const auto waits = [&](const Waiter& one) {
            return !finishing_ && one.after == now.revision && now_ns < one.deadline_ns;
        };
        const auto first = std::ranges::partition(all, waits).begin();
        std::move(first, all.end(), std::back_inserter(due));
        all.erase(first, all.end());
        return !all.empty();
    });
    for (const Waiter& one : due) {
        one.done(now);
    }
    return more ? POLL_INTERVAL : IDLE_INTERVAL;
}

}  // namespace otento::rpc
