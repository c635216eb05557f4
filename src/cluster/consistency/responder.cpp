#include <cluster/consistency/responder.hpp>

#include <algorithm>
#include <set>

namespace otento::consistency {
namespace {

/// Requests beyond this limit are dropped, and their senders repeat them.
constexpr size_t PARKED_MAX = 10'000;

template <typename T>
bool includes(const std::vector<T>& items, const T& item) {
    return std::ranges::find(items, item) != items.end();
}

/// Collects the transactions that match a query, up to the size limit.
class Matches {
  public:
    void add_nonce(const types::RecoveredTransaction& tx) {
        if (fits(sizeof(PendingNonce))) {
            out_.nonces.push_back({.sender = tx.sender, .nonce = tx.tx.nonce});
        }
    }
    void add_transaction(const types::RecoveredTransaction& tx) {
        if (fits(sizeof(PendingTransaction) + tx.encoded->size())) {
            out_.transactions.push_back({.sender = tx.sender,
                                         .hash = tx.hash,
                                         .accepted_ms = tx.accepted_ms,
                                         .encoded = tx.encoded});
        }
    }
    [[nodiscard]] Pending take() { return std::move(out_); }

  private:
    [[nodiscard]] bool fits(size_t bytes) {
        bytes_ += bytes;
        return bytes_ <= Responder::TRANSACTION_BYTES_MAX;
    }

    Pending out_;
    size_t bytes_ = 0;
};

/// Returns the matching transactions. Listings come last, so that the size limit cuts them first.
Pending find_pending(const Port& port, const Query& query,
                     std::span<const types::RecoveredPtr> copies) {
    Matches out;
    for (const types::RecoveredPtr& copy : copies) {
        if (includes(query.nonces_of, copy->sender)) {
            out.add_nonce(*copy);
        }
        if (query.whole_pool || includes(query.hashes, copy->hash) ||
            includes(query.transactions_of, copy->sender)) {
            out.add_transaction(*copy);
        }
    }
    for (const Address& sender : query.nonces_of) {
        for (const types::RecoveredPtr& tx : port.pooled_of(sender)) {
            out.add_nonce(*tx);
        }
    }
    for (const Hash& hash : query.hashes) {
        if (const types::RecoveredPtr tx = port.pooled(hash)) {
            out.add_transaction(*tx);
        }
    }
    std::vector<std::optional<Address>> listed(query.transactions_of.begin(),
                                               query.transactions_of.end());
    if (query.whole_pool) {
        listed.emplace_back();
    }
    for (const std::optional<Address>& sender : listed) {
        for (const types::RecoveredPtr& tx : port.pooled_of(sender)) {
            out.add_transaction(*tx);
        }
    }
    return out.take();
}

}  // namespace

Response Responder::respond(const Request& request, std::span<const types::RecoveredPtr> copies) {
    Response out{.id = request.id, .pending = find_pending(port_, request.query, copies)};
    for (const FilterRecord& record : request.writes) {
        filters_.merge(record);
    }
    out.claim_granted = request.claim && filters_.claim(*request.claim);
    for (const std::string& id : request.query.filters) {
        if (auto record = filters_.use(id)) {
            out.filters.push_back(*std::move(record));
        }
    }
    out.head = port_.head().number;
    return out;
}

void Responder::on_request(MemberId from, Request request) {
    if (request.absent.empty() || !request.query.reads_pool()) {
        reply_(from, respond(request, {}));
    } else if (parked_.size() < PARKED_MAX) {
        parked_.push_back({.from = from, .request = std::move(request)});
    }
}

void Responder::run() {
    if (parked_.empty() || is_fetching_) {
        return;
    }
    std::set<MemberId> origins;
    for (const Parked& parked : parked_) {
        origins.insert(parked.request.absent.begin(), parked.request.absent.end());
    }
    is_fetching_ = true;
    port_.copies_of(
        {origins.begin(), origins.end()},
        [this, batch = std::exchange(parked_, {})](const std::vector<types::RecoveredPtr>& copies) {
            is_fetching_ = false;
            for (const Parked& parked : batch) {
                reply_(parked.from, respond(parked.request, copies));
            }
        });
}

}  // namespace otento::consistency
