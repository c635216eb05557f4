#include <wallet/payments/bonuses.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/payments/idempotency_key.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <deque>
#include <map>
#include <set>

namespace otento::payments {
namespace {

constexpr std::string_view SELECT_POST_REQUEST = R"(
    SELECT r.hash, r.post, l.payment FROM post_requests r
    LEFT JOIN post_payments l ON l.request = r.id WHERE r.id = $1)";
constexpr std::string_view INSERT_POST_REQUEST =
    "INSERT INTO post_requests(id, hash, post) VALUES ($1, $2, $3)";
constexpr std::string_view INSERT_POST_PAYMENT =
    "INSERT INTO post_payments(payment, request, post, emoji) VALUES ($1, $2, $3, $4)";

std::string request_id_of(const UserOrder& order) {
    return digest_of({order.caller->id, order.request->idempotency_key});
}

/// Checks the rules that concern a bonus as a whole. create_payments() checks each recipient's
/// part.
Outcome<void> validate_bonus(const UserOrder& order) {
    const PaymentRequest& request = *order.request;
    TRY_VOID(check_idempotency_key_size(request.idempotency_key));
    if (order.post != nullptr && order.post->objection) {
        return Err(*order.post->objection);
    }
    const std::set<std::string_view> distinct(request.users.begin(), request.users.end());
    if (distinct.empty() || distinct.size() > POST_RECIPIENTS_MAX ||
        distinct.size() != request.users.size()) {
        return fail(INVALID_REQUEST, msg::post_recipients_invalid({.max = POST_RECIPIENTS_MAX}));
    }
    if (request.category == store::REACTION_CATEGORY &&
        (order.post == nullptr || order.post->reacts_to.empty())) {
        return fail(INVALID_REQUEST, msg::category_reserved());
    }
    return {};
}

/// Returns the result of a request whose idempotency key has these rows of SELECT_POST_REQUEST.
Outcome<Accepted> repeat_of(sql::Database& database, const PostTerms& terms,
                            const std::vector<sql::Row>& rows) {
    if (rows[0].text("hash") != digest_of(terms.fields)) {
        return Err(idempotency_key_reused());
    }
    Accepted out{.post = rows[0].text("post")};
    for (const sql::Row& row : rows) {
        TRY(auto payment, find_payment(database, row.text("payment")));
        if (payment) {
            out.payments.push_back(*std::move(payment));
        }
    }
    return out;
}

/// Takes the orders of one batch to their results.
class OrderBatch {
  public:
    OrderBatch(sql::Database& database, std::span<const UserOrder> orders)
        : database_(database), orders_(orders), results_(orders.size(), Accepted{}) {}

    /// Locks all callers, and finishes the posts that repeat a stored one. Call it in a
    /// transaction.
    Outcome<void> find_repeats() {
        std::set<std::string> callers;
        sql::Executions ids;
        for (const UserOrder& order : orders_) {
            callers.insert(order.caller->id);
            if (order.post != nullptr) {
                ids.push_back({request_id_of(order)});
            }
        }
        TRY_VOID(lock_accounts(database_, std::vector(callers.begin(), callers.end())));
        TRY(const auto found, database_.run_each(SELECT_POST_REQUEST, std::move(ids)));
        auto rows = found.begin();
        for (size_t i = 0; i < orders_.size(); ++i) {
            if (orders_[i].post != nullptr && !(rows++)->empty()) {
                results_[i] = repeat_of(database_, *orders_[i].post, rows[-1]);
                finished_.insert(i);
            }
        }
        return {};
    }

    Outcome<std::vector<Outcome<Accepted>>> store(custody::Signer& signer, const Coin& coin) {
        for (size_t i = 0; i < orders_.size(); ++i) {
            if (!finished_.contains(i)) {
                add_parts(i);
            }
        }
        TRY(auto created, create_payments(database_, signer, coin, parts_));
        for (size_t part = 0; part < parts_.size(); ++part) {
            add_result(results_[order_of_part_[part]], std::move(created[part]));
        }
        TRY_VOID(link_posts());
        for (const auto& [twin, first] : twins_) {
            results_[twin] = results_[first];
            if (results_[twin]) {
                results_[twin]->fresh.clear();
            }
        }
        return std::move(results_);
    }

  private:
    /// Adds one order for each payment that an order asks for.
    void add_parts(size_t index) {
        const UserOrder& order = orders_[index];
        if (auto valid =
                order.request->kind == Kind::bonus ? validate_bonus(order) : Outcome<void>{};
            !valid) {
            results_[index] = Err(std::move(valid).error());
            return;
        }
        if (order.post == nullptr) {
            parts_.push_back(order);
            order_of_part_.push_back(index);
            return;
        }
        const std::string id = request_id_of(order);
        if (const auto [first, is_new] = posts_.emplace(id, index); !is_new) {
            results_[index] = Err(idempotency_key_reused());
            if (orders_[first->second].post->fields == order.post->fields) {
                twins_.emplace(index, first->second);
            }
            return;
        }
        for (const std::string& recipient : order.request->users) {
            PaymentRequest& request = requests_.emplace_back(*order.request);
            request.users = {recipient};
            request.idempotency_key = "post " + digest_of({id, recipient});
            PaymentOrder& part = parts_.emplace_back(order);
            part.request = &request;
            part.joins_previous = &recipient != &order.request->users.front();
            order_of_part_.push_back(index);
        }
    }

    static void add_result(Outcome<Accepted>& result, Outcome<CreatedPayment> part) {
        if (!part) {
            result = Err(std::move(part).error());
        } else if (result) {
            const Payment& payment = result->payments.emplace_back(std::move(part->payment));
            if (!part->raw.empty()) {
                result->fresh.push_back({.id = payment.id,
                                         .raw = std::move(part->raw),
                                         .transaction = payment.transaction,
                                         .signer = payment.user});
            }
        }
    }

    /// Records which post or reaction each new bonus belongs to.
    Outcome<void> link_posts() {
        sql::Executions requests;
        sql::Executions links;
        for (const auto& [id, index] : posts_) {
            if (!results_[index]) {
                continue;
            }
            const PostTerms& terms = *orders_[index].post;
            Accepted& accepted = *results_[index];
            const bool reacts = !terms.reacts_to.empty();
            accepted.post =
                reacts ? terms.reacts_to : post_id_of(to_hex0x(accepted.payments[0].transaction));
            requests.push_back({id, digest_of(terms.fields), accepted.post});
            for (const Payment& bonus : accepted.payments) {
                links.push_back({bonus.id, id, accepted.post, reacts ? bonus.note : ""});
                if (bonus.state == Payment::State::done) {
                    TRY_VOID(on_old_bonus_linked.run(database_, bonus.transaction));
                }
            }
            if (terms.on_stored) {
                TRY_VOID(terms.on_stored(database_));
            }
        }
        if (!requests.empty()) {
            TRY_VOID(database_.write_distinct(INSERT_POST_REQUEST, std::move(requests)));
            TRY_VOID(database_.write_distinct(INSERT_POST_PAYMENT, std::move(links)));
        }
        return {};
    }

    sql::Database& database_;
    std::span<const UserOrder> orders_;
    std::vector<Outcome<Accepted>> results_;
    std::set<size_t> finished_;
    std::vector<PaymentOrder> parts_;
    std::vector<size_t> order_of_part_;
    std::deque<PaymentRequest> requests_;  ///< Those of the posts' parts.
    std::map<std::string, size_t> posts_;  ///< The new posts, by the ID of their request.
    std::map<size_t, size_t> twins_;       ///< The posts that repeat an earlier one of the batch.
};

}  // namespace

Outcome<std::vector<Outcome<Accepted>>> accept_orders(sql::Database& database,
                                                      custody::Signer& signer, const Coin& coin,
                                                      std::span<const UserOrder> orders) {
    OrderBatch batch(database, orders);
    if (std::ranges::none_of(orders, &UserOrder::post)) {
        return batch.store(signer, coin);
    }
    return sql::transact(database, [&]() -> Outcome<std::vector<Outcome<Accepted>>> {
        TRY_VOID(batch.find_repeats());
        return batch.store(signer, coin);
    });
}

Outcome<bool> claim_post_key(sql::Database& database, const User& user, const std::string& key,
                             const PostTerms& terms) {
    TRY_VOID(check_idempotency_key_size(key));
    TRY_VOID(lock_accounts(database, {&user.id, 1}));
    const std::string id = digest_of({user.id, key});
    TRY(const auto earlier, database.run(SELECT_POST_REQUEST, {id}));
    if (!earlier.empty()) {
        TRY_VOID(repeat_of(database, terms, earlier));
        return false;
    }
    TRY_VOID(database.run(INSERT_POST_REQUEST, {id, digest_of(terms.fields), terms.reacts_to}));
    return true;
}

std::string digest_of(const std::vector<std::string>& texts) {
    std::string all;
    for (const std::string& text : texts) {
        all += fmt::format("{}:{}", text.size(), text);
    }
    return to_hex(crypto::keccak256(bytes_of(all))).substr(0, 32);
}

}  // namespace otento::payments
