#include <cluster/consensus/read_service.hpp>

#include <common/base/rlp.hpp>

#include <algorithm>

namespace otento::consensus {
namespace {

// The limit on unconfirmed requests from all members together.
constexpr size_t CONFIRMING_MAX = 10'000;

struct ReadResponse {
    uint64_t id = 0;
    bool ok = false;
    ordering::Index index = 0;
};

Bytes encode_read_response(const ReadResponse& response) {
    rlp::Writer out;
    return out.begin_list()
        .uint(response.id)
        .uint(uint64_t{response.ok})
        .uint(response.index)
        .end_list()
        .take();
}

Result<ReadResponse, rlp::Error> decode_read_response(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    ReadResponse out;
    TRY(out.id, items.read_uint64());
    TRY(const uint64_t ok, items.read_uint64());
    TRY(out.index, items.read_uint64());
    TRY_VOID(items.finish());
    out.ok = ok != 0;
    return out;
}

Bytes encode_read_request(uint64_t id) {
    rlp::Writer out;
    return out.begin_list().uint(id).end_list().take();
}

Result<uint64_t, rlp::Error> decode_read_request(BytesView in) {
    rlp::Reader outer(in);
    TRY(rlp::Reader items, outer.read_list());
    TRY_VOID(outer.finish());
    TRY(const uint64_t id, items.read_uint64());
    TRY_VOID(items.finish());
    return id;
}

}  // namespace

// --- On the node that serves the read

void ReadService::await_fresh(uint64_t deadline_ms, Done done, uint64_t now_ms) {
    if (waiting_ >= WAITING_MAX || now_ms >= deadline_ms) {
        done(false);
        return;
    }
    ++waiting_;
    next_.push_back({.deadline_ms = deadline_ms, .done = std::move(done)});
}

/// Sends or resends the read index request that the waiting linearizable reads share. Only one
/// request is in flight, however many reads are waiting.
void ReadService::send_round(uint64_t now_ms) {
    if (!round_ && !next_.empty()) {
        round_ = Round{.send_at_ms = now_ms, .waiters = std::exchange(next_, {})};
    }
    if (!round_) {
        return;
    }
    const ordering::Leadership& now = port_.leadership();
    const bool moved = round_->leader != 0 && round_->leader != now.leader;
    if (now_ms < round_->send_at_ms && !moved) {
        return;
    }
    // A late response to the previous ID would still be valid, but it is ignored for simplicity.
    round_->id = next_id_++;
    round_->leader = now.leader;
    round_->send_at_ms = now_ms + RESEND_MS;
    if (now.leader == 0) {
        round_->send_at_ms = now_ms + RETRY_MS;
    } else if (now.role != raft::Role::leader) {
        port_.send_read_request(now.leader, encode_read_request(round_->id));
    } else if (!port_.read_index(round_->id)) {
        round_->leader = 0;
        round_->send_at_ms = now_ms + RETRY_MS;
    }
}

/// Completes round `id` with the leader's read index. An empty `index` means that the node asked is
/// no longer the leader, and the round is retried.
void ReadService::settle(uint64_t id, std::optional<ordering::Index> index, uint64_t now_ms) {
    if (!round_ || round_->id != id) {
        return;
    }
    if (!index) {
        round_->leader = 0;
        round_->send_at_ms = now_ms + RETRY_MS;
        return;
    }
    std::vector<Waiter> waiters = std::move(round_->waiters);
    round_.reset();
    for (Waiter& waiter : waiters) {
        behind_.emplace(*index, std::move(waiter));
    }
    on_applied(applied_);
}

void ReadService::on_response(uint64_t from, BytesView frame, uint64_t now_ms) {
    const auto response = decode_read_response(frame);
    if (response && round_ && round_->leader == from) {
        settle(response->id, response->ok ? std::optional(response->index) : std::nullopt, now_ms);
    }
}

void ReadService::on_applied(ordering::Index index) {
    applied_ = std::max(applied_, index);
    while (!behind_.empty() && behind_.begin()->first <= applied_) {
        const Done done = std::move(behind_.begin()->second.done);
        behind_.erase(behind_.begin());
        --waiting_;
        done(true);
    }
}

void ReadService::expire(uint64_t now_ms) {
    std::vector<Done> late;
    const auto sort_out = [&](const Waiter& waiter) {
        const bool is_late = now_ms >= waiter.deadline_ms;
        if (is_late) {
            late.push_back(waiter.done);
        }
        return is_late;
    };
    std::erase_if(next_, sort_out);
    std::erase_if(behind_, [&](const auto& entry) { return sort_out(entry.second); });
    if (round_) {
        std::erase_if(round_->waiters, sort_out);
        if (round_->waiters.empty()) {
            round_.reset();
        }
    }
    waiting_ -= late.size();
    for (const Done& done : late) {
        done(false);
    }
}

void ReadService::run(uint64_t now_ms) {
    if (waiting_ == 0) {
        return;
    }
    expire(now_ms);
    send_round(now_ms);
}

uint64_t ReadService::next_deadline_ms() const noexcept {
    uint64_t out = round_ ? round_->send_at_ms : UINT64_MAX;
    const auto consider = [&out](const Waiter& waiter) { out = std::min(out, waiter.deadline_ms); };
    std::ranges::for_each(next_, consider);
    if (round_) {
        std::ranges::for_each(round_->waiters, consider);
    }
    for (const auto& [index, waiter] : behind_) {
        consider(waiter);
    }
    return out;
}

void ReadService::stop() {
    expire(UINT64_MAX);
}

// --- On the leader

void ReadService::on_request(uint64_t from, BytesView frame) {
    const auto request_id = decode_read_request(frame);
    if (!request_id) {
        return;
    }
    const uint64_t id = next_id_++;
    if (confirming_.size() < CONFIRMING_MAX && port_.read_index(id)) {
        confirming_[id] = {.member = from, .id = *request_id};
    } else {
        port_.send_read_response(from, encode_read_response({.id = *request_id}));
    }
}

void ReadService::on_reads(std::span<const raft::ReadState> reads, uint64_t now_ms) {
    for (const raft::ReadState& read : reads) {
        if (const auto requester = confirming_.extract(read.id)) {
            port_.send_read_response(
                requester.mapped().member,
                encode_read_response(
                    {.id = requester.mapped().id, .ok = read.ok, .index = read.index}));
        } else {
            settle(read.id, read.ok ? std::optional(read.index) : std::nullopt, now_ms);
        }
    }
}

}  // namespace otento::consensus
