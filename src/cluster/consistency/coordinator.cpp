#include <cluster/consistency/coordinator.hpp>

#include <common/base/overloaded.hpp>

#include <algorithm>

namespace otento::consistency {
namespace {

/// A member that has just connected states its capabilities a moment later. The coordinator checks
/// for that at this interval, up to NEWCOMER_WAIT_NS.
constexpr uint64_t NEWCOMER_POLL_NS = 10 * NS_PER_MS;
constexpr uint64_t NEWCOMER_WAIT_NS = 10 * NS_PER_SECOND;
constexpr size_t FILTER_FRAME_BYTES = size_t{256} << 10;

template <typename T>
void append(std::vector<T>& out, std::vector<T>& items) {
    std::ranges::move(items, std::back_inserter(out));
}

}  // namespace

Coordinator::Coordinator(Port& port, const Clock& clock, MemberId self, uint64_t seed)
    : port_(port),
      clock_(clock),
      self_(self),
      next_token_(seed),
      filters_(clock),
      lease_(port, clock),
      announcer_(port, clock),
      responder_(port, filters_,
                 [this](MemberId to, Response response) { reply(to, std::move(response)); }),
      rounds_(port, clock, self, seed,
              [this](Request request) { responder_.on_request(self_, std::move(request)); }) {}

void Coordinator::reply(MemberId to, Response response) {
    if (to == self_) {
        rounds_.on_response(self_, std::move(response));
    } else {
        port_.send(to, std::make_shared<const Bytes>(encode_frame(std::move(response))));
    }
}

// --- Client requests

void Coordinator::prepare(Query query, SnapshotDone done) {
    if (preparing_ >= PREPARING_MAX) {
        done(std::nullopt);
        return;
    }
    ++preparing_;
    SnapshotDone finish = [this, done = std::move(done)](std::optional<Snapshot> snapshot) {
        --preparing_;
        done(std::move(snapshot));
    };
    if (query.empty()) {
        take_snapshot({}, std::move(finish));
        return;
    }
    lease_.renew();  // The catch-up then runs at the same time as the round.
    rounds_.start({.query = std::move(query)}, 0,
                  [this, finish = std::move(finish)](std::vector<Response> responses) mutable {
                      take_snapshot(absorb(std::move(responses)), std::move(finish));
                  });
}

/// Merges the members' filters and heads into this node's, and returns their transactions.
Pending Coordinator::absorb(std::vector<Response> responses) {
    Pending out;
    for (Response& response : responses) {
        lease_.raise_floor(response.head);
        for (const FilterRecord& record : response.filters) {
            filters_.merge(record);
        }
        append(out.nonces, response.pending.nonces);
        append(out.transactions, response.pending.transactions);
    }
    return out;
}

/// Waits until the chain is new enough, reads it, and waits until this node may show it.
void Coordinator::take_snapshot(Pending pending, SnapshotDone done) {
    lease_.wait([this, pending = std::move(pending), done = std::move(done)](bool fresh) mutable {
        if (!fresh) {
            done(std::nullopt);
            return;
        }
        Snapshot snapshot{.head = port_.head(), .pending = std::move(pending)};
        const uint64_t number = snapshot.head.number;
        announcer_.wait(number, [snapshot = std::move(snapshot), done = std::move(done)]() mutable {
            done(std::move(snapshot));
        });
    });
}

void Coordinator::replicate(FilterRecord record, std::function<void()> done) {
    rounds_.start({.writes = {std::move(record)}}, 0,
                  [done = std::move(done)](const std::vector<Response>&) { done(); });
}

/// Lets the leader decide between concurrent polls, and then stores the cursor everywhere. If the
/// leader does not respond, the poll proceeds, because a duplicate is better than a lost event.
void Coordinator::advance(FilterRecord record, uint64_t to, std::function<void(bool)> done) {
    FilterClaim claim{.id = record.id, .from = record.next, .to = to, .token = next_token_++};
    record.next = to;
    const MemberId leader = port_.leader();
    rounds_.start({.claim = std::move(claim)}, leader == 0 ? self_ : leader,
                  [this, record = std::move(record),
                   done = std::move(done)](const std::vector<Response>& responses) mutable {
                      if (!responses.empty() && !responses.front().claim_granted) {
                          done(false);
                      } else {
                          replicate(std::move(record), [done = std::move(done)] { done(true); });
                      }
                  });
}

// --- Other members

void Coordinator::on_frame(MemberId from, BytesView bytes) {
    std::optional<Frame> frame = decode_frame(bytes);
    if (!frame) {
        return;
    }
    rounds_.on_heard(from);
    std::visit(Overloaded{
                   [&](const HeadNotice& notice) {
                       lease_.raise_floor(notice.head);
                       announcer_.on_known(from, notice.head);
                       port_.send(
                           from, std::make_shared<const Bytes>(encode_frame(HeadAck{notice.head})));
                   },
                   [&](const HeadAck& ack) { announcer_.on_known(from, ack.head); },
                   [&](Request& request) { responder_.on_request(from, std::move(request)); },
                   [&](Response& response) { rounds_.on_response(from, std::move(response)); },
               },
               *frame);
}

void Coordinator::on_connected(MemberId member) {
    newcomers_[member] = clock_.monotonic_ns() + NEWCOMER_WAIT_NS;
    send_filters_ns_ = 0;
}

/// Sends all filters to the members that have connected, so that a filter outlives the members
/// that stored it when it was last polled.
void Coordinator::send_filters() {
    const uint64_t now_ns = clock_.monotonic_ns();
    if (newcomers_.empty() || now_ns < send_filters_ns_) {
        return;
    }
    send_filters_ns_ = now_ns + NEWCOMER_POLL_NS;
    for (const Member& member : port_.others()) {
        if (!member.connected || newcomers_.erase(member.id) == 0 || !member.responds) {
            continue;
        }
        Request request;
        size_t bytes = 0;
        const auto flush = [&] {
            rounds_.start(std::exchange(request, {}), member.id, [](const auto&) {});
            bytes = 0;
        };
        for (FilterRecord& record : filters_.installed()) {
            bytes += sizeof(FilterRecord) + record.definition.size();
            request.writes.push_back(std::move(record));
            if (bytes >= FILTER_FRAME_BYTES) {
                flush();
            }
        }
        if (!request.writes.empty()) {
            flush();
        }
    }
    std::erase_if(newcomers_, [&](const auto& entry) { return now_ns >= entry.second; });
}

// --- Scheduling

void Coordinator::run() {
    // Each part can hand work to the next one, but not to an earlier one.
    send_filters();
    rounds_.run();
    responder_.run();
    lease_.run();
    announcer_.run();
}

uint64_t Coordinator::next_deadline_ns() const noexcept {
    return std::min({newcomers_.empty() ? UINT64_MAX : send_filters_ns_, rounds_.next_deadline_ns(),
                     lease_.next_deadline_ns(), announcer_.next_deadline_ns()});
}

void Coordinator::stop() {
    rounds_.stop();
    lease_.stop();
    announcer_.stop();
}

}  // namespace otento::consistency
