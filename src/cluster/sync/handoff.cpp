#include <cluster/sync/handoff.hpp>

#include <atomic>

namespace otento::sync {
namespace {

constexpr uint32_t HANDOFF_TIMEOUT_MS = 10'000;
constexpr size_t ENVELOPE_BYTES = 64;

/// Collects the results of one handoff request, which arrive one transaction at a time.
struct PendingReasons {
    explicit PendingReasons(size_t count) : all(count), missing(count) {}
    std::vector<std::string> all;
    std::atomic<size_t> missing;
};

/// Returns true if the sender may drop the transaction: this node now has it, or a transaction with
/// the same sender and nonce is committed.
bool is_settled(const txpool::Outcome& outcome) {
    return outcome || outcome.error() == txpool::Rejection(txpool::PoolError::already_known) ||
           outcome.error() == txpool::Rejection(txpool::PoolError::already_mined) ||
           outcome.error() == txpool::Rejection(txpool::TxError::nonce_too_low);
}

Result<HandoffResult, std::string> offer(p2p::Conversation& member, HandoffRequest request,
                                         const std::vector<Hash>& hashes,
                                         const Unsettled& unsettled) {
    TRY(const Bytes response, member.ask(encode_request(std::move(request)), HANDOFF_TIMEOUT_MS));
    const auto reasons = decode_handoff_response(response);
    if (!reasons || reasons->size() != hashes.size()) {
        return Err(std::string("malformed response from a member"));
    }
    HandoffResult out;
    std::vector<Hash> settled;
    for (size_t i = 0; i < hashes.size(); ++i) {
        const std::string& rejection = (*reasons)[i];
        if (rejection.empty()) {
            settled.push_back(hashes[i]);
            continue;
        }
        ++out.rejected;
        if (out.first_rejection.empty()) {
            out.first_rejection = rejection;
        }
    }
    out.settled = settled.size();
    unsettled.settle(std::move(settled));
    return out;
}

}  // namespace

Result<HandoffResult, std::string> hand_off(p2p::Conversation& member, const Unsettled& unsettled) {
    const std::vector<types::EncodedTransaction> all = unsettled.list();
    HandoffResult out;
    for (size_t i = 0; i < all.size();) {
        HandoffRequest request;
        std::vector<Hash> hashes;
        size_t bytes = ENVELOPE_BYTES;
        for (; i < all.size() && hashes.size() < HANDOFF_COUNT_MAX; ++i) {
            bytes += all[i].encoded->size() + 4;
            if (bytes > REQUEST_BYTES_MAX && !hashes.empty()) {
                break;
            }
            request.transactions.push_back(*all[i].encoded);
            hashes.push_back(all[i].hash);
        }
        TRY(const HandoffResult part, offer(member, std::move(request), hashes, unsettled));
        out.settled += part.settled;
        out.rejected += part.rejected;
        if (out.first_rejection.empty()) {
            out.first_rejection = part.first_rejection;
        }
    }
    return out;
}

void accept_handoff(std::vector<Bytes> transactions,
                    const std::function<void(Bytes, txpool::SubmitDone)>& submit,
                    std::function<void(std::vector<std::string>)> done) {
    if (transactions.empty()) {
        done({});
        return;
    }
    const auto reasons = std::make_shared<PendingReasons>(transactions.size());
    const auto shared =
        std::make_shared<std::function<void(std::vector<std::string>)>>(std::move(done));
    for (size_t i = 0; i < transactions.size(); ++i) {
        submit(std::move(transactions[i]), [reasons, shared, i](const txpool::Outcome& outcome) {
            reasons->all[i] = is_settled(outcome) ? std::string() : to_string(outcome.error());
            if (reasons->missing.fetch_sub(1) == 1) {
                (*shared)(std::move(reasons->all));
            }
        });
    }
}

}  // namespace otento::sync
