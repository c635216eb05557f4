// Validates, signs and stores payments. Each step handles a whole batch of requests, so the number
// of round trips to the database and the signer does not depend on the size of the batch.
#include <wallet/payments/payments.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/contract_calls.hpp>
#include <wallet/payments/entries.hpp>
#include <wallet/payments/idempotency_key.hpp>
#include <wallet/payments/payment_rows.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>

namespace otento::payments {
namespace {

using store::now_ms;
using users::Role;
using users::TREASURY_ID;

constexpr size_t NOTE_CHARACTERS_MAX = 280;
/// The most payments of one user that may be pending. A node holds as many behind a nonce gap.
constexpr size_t PENDING_PER_USER_MAX = 1'000;
/// The most treasury operations in one request to the signer.
constexpr size_t SIGNED_AT_ONCE_MAX = 1'000;

constexpr std::string_view INSERT_PAYMENT = R"(
    INSERT INTO payments(id, person, once, wish, kind, receiver, amount, category, note, signer,
                         nonce, raw, tx, state, failure, block, created_ms)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, 'sending', '', 0, $14))";

/// One statement reads both, because the indexer confirms a payment and lowers the balance at once.
constexpr std::string_view SELECT_FUNDS = R"(
    SELECT kind, amount FROM payments WHERE state = 'sending' AND signer = $1
    UNION ALL SELECT 'balance', amount FROM balances WHERE address = $2)";

/// Selects the bonuses that a giver's allowance at a block does not reflect. One statement reads
/// both, because the indexer confirms a payment and adds its entry at once.
constexpr std::string_view SELECT_GIVEN = R"(
    SELECT amount FROM payments WHERE state = 'sending' AND signer = $1 AND kind = 'bonus'
    UNION ALL SELECT amount FROM entries WHERE sender = $2 AND {} = {} AND block > $3)";

bool requires_admin(Kind kind) {
    return kind != Kind::transfer && kind != Kind::bonus;
}

/// Returns the ID of the account whose key signs a request.
std::string signer_of(const User& caller, const PaymentRequest& request) {
    if (!requires_admin(request.kind)) {
        return caller.id;
    }
    return request.uses_payroll_key ? users::PAYROLL_KEY_ID : TREASURY_ID;
}

/// Checks the rules for a payment request that need no database access.
Outcome<void> validate_request(const User& caller, const PaymentRequest& request) {
    if (requires_admin(request.kind) && caller.role != Role::admin) {
        return fail(PERMISSION_DENIED, msg::admin_required());
    }
    TRY_VOID(check_idempotency_key_size(request.idempotency_key));
    if (users::character_count(request.note) > NOTE_CHARACTERS_MAX) {
        return fail(INVALID_REQUEST, msg::message_too_long({.max = NOTE_CHARACTERS_MAX}));
    }
    if (request.category.size() > 32) {
        return fail(INVALID_REQUEST, msg::category_too_long());
    }
    if (request.users.size() > size_t{RECIPIENTS_MAX}) {
        return fail(INVALID_REQUEST, msg::too_many_recipients({.max = RECIPIENTS_MAX}));
    }
    const bool moves_coins = request.kind == Kind::transfer || request.kind == Kind::bonus ||
                             request.kind == Kind::mint || request.kind == Kind::burn;
    if (moves_coins && request.users.size() != 1) {
        return fail(INVALID_REQUEST, msg::one_user_required());
    }
    if (moves_coins && request.amount.is_zero()) {
        return fail(INVALID_AMOUNT, msg::amount_zero());
    }
    if (request.kind == Kind::bonus && users::trim_spaces(request.note).empty()) {
        return fail(INVALID_REQUEST, msg::bonus_needs_message());
    }
    return {};
}

/// Returns false if PostgreSQL would reject a text of the request, and with it the whole batch.
bool is_storable(const PaymentRequest& request) {
    return is_storable_text(request.idempotency_key) && is_storable_text(request.note) &&
           is_storable_text(request.category) &&
           std::ranges::all_of(request.users, is_storable_text);
}

/// An order on its way to becoming a payment.
struct Draft {
    const PaymentOrder* order = nullptr;
    std::string owner{};  ///< The ID of the account whose key signs.
    std::string hash{};   ///< The request hash.
    /// The first of the drafts that succeed or fail together with this one.
    size_t group = 0;
    /// Not empty if another administrator used the shared idempotency key for another request.
    std::string salt{};
    ContractCall call{};
    /// True if the draft's group must be signed without other drafts of its owner, because the
    /// signer has rejected them together.
    bool alone = false;
    std::optional<Outcome<CreatedPayment>> result{};

    [[nodiscard]] const PaymentRequest& request() const { return *order->request; }
    [[nodiscard]] const User& caller() const { return *order->caller; }
};
using Drafts = std::vector<Draft*>;

/// What a user has sent that is not in a block yet.
struct Outstanding {
    size_t count = 0;
    uint256 transferred{};
    uint256
        indexed_balance{};  ///< The balance in the index, from which `transferred` is still due.
    std::optional<uint256> allowance{};  ///< What is left of the bonus allowance, if that is known.
};

/// Adds up the rows of SELECT_FUNDS.
Outstanding outstanding_of(const std::vector<sql::Row>& rows) {
    Outstanding out;
    for (const sql::Row& row : rows) {
        const uint256 amount = row.amount("amount");
        if (row.text("kind") == "balance") {
            out.indexed_balance = amount;
            continue;
        }
        ++out.count;
        if (row.text("kind") == to_string(Kind::transfer)) {
            out.transferred = out.transferred + amount;
        }
    }
    return out;
}

struct Recipient {
    Address address{};
    bool active = false;
};

/// Creates the payments of one batch inside the caller's database transaction.
class PaymentBatch {
  public:
    PaymentBatch(sql::Database& database, custody::Signer& signer, const Coin& coin,
                 bool all_or_nothing)
        : database_(database), signer_(signer), coin_(coin), all_or_nothing_(all_or_nothing) {}

    /// Gives every draft a result. A draft that depends on the outcome of another one, such as a
    /// repetition, waits for a later round.
    Outcome<void> run(std::vector<Draft>& all) {
        TRY_VOID(lock_owners(all));
        for (;;) {
            Drafts open;
            for (Draft& draft : all) {
                open.push_back(&draft);
            }
            TRY_VOID(drop_finished(open));
            if (open.empty()) {
                return {};
            }
            TRY_VOID(look_up(open));
            TRY_VOID(drop_finished(open));
            postpone_dependent(open);
            encode_calls(open);
            TRY_VOID(drop_finished(open));
            TRY_VOID(adopt_lost(open));
            TRY_VOID(drop_finished(open));
            check_funds(open);
            TRY_VOID(drop_finished(open));
            TRY_VOID(sign_and_store(open));
        }
    }

  private:
    Outcome<void> drop_finished(Drafts& drafts) const {
        std::map<size_t, Error> rejected;
        for (const Draft* draft : drafts) {
            if (draft->result && !*draft->result) {
                if (all_or_nothing_) {
                    return Err(draft->result->error());
                }
                rejected.emplace(draft->group, draft->result->error());
            }
        }
        for (Draft* draft : drafts) {
            if (const auto error = rejected.find(draft->group); error != rejected.end()) {
                draft->result = Err(error->second);
            }
        }
        std::erase_if(drafts, [](const Draft* draft) { return draft->result.has_value(); });
        return {};
    }

    /// The row locks serialize each account's requests, even across wallet instances.
    Outcome<void> lock_owners(const std::vector<Draft>& all) {
        std::set<std::string> unique;
        for (const Draft& draft : all) {
            unique.insert(draft.owner);
        }
        const std::vector<std::string> ids(unique.begin(), unique.end());
        TRY(auto locked, lock_accounts(database_, ids));
        for (size_t i = 0; i < ids.size(); ++i) {
            accounts_[ids[i]] = std::move(locked[i]);
        }
        return {};
    }

    /// Reads all that a round needs in one round trip, and finishes the drafts that are repeats.
    Outcome<void> look_up(const Drafts& drafts) {
        enum : size_t { own, shared, recipients, funds, lost, given };
        static const std::string GIVEN =
            fmt::format(SELECT_GIVEN, ENTRY_TYPE, static_cast<int>(EntryType::bonus));
        static const std::string OWN = std::string(SELECT_PAYMENT) + "person = $1 AND once = $2";
        static const std::string SHARED =
            std::string(SELECT_PAYMENT) + "signer = 'office' AND once = $1";
        std::vector<sql::Statement> queries{
            {OWN},
            {SHARED},
            {"SELECT address, active FROM people WHERE id = $1"},
            {SELECT_FUNDS},
            {"SELECT 1 FROM lost_transactions WHERE sender = $1 LIMIT 1"},
            {GIVEN}};
        std::map<std::string_view, LedgerAllowance> allowances;
        recipients_.clear();
        outstanding_.clear();
        for (const Draft* draft : drafts) {
            const PaymentRequest& request = draft->request();
            queries[own].executions.push_back({draft->caller().id, request.idempotency_key});
            if (request.shared_by_admins) {
                queries[shared].executions.push_back({request.idempotency_key});
            }
            for (const std::string& id : request.users) {
                recipients_.try_emplace(id);
            }
            if (!requires_admin(request.kind)) {
                outstanding_.try_emplace(draft->owner);
            }
            if (draft->order->allowance) {
                allowances.emplace(draft->owner, *draft->order->allowance);
            }
        }
        for (const auto& [id, recipient] : recipients_) {
            queries[recipients].executions.push_back({std::string(id)});
        }
        for (const auto& [id, account] : accounts_) {
            queries[lost].executions.push_back({to_hex0x(account.address)});
            if (outstanding_.contains(id)) {
                queries[funds].executions.push_back({id, to_hex0x(account.address)});
            }
            if (const auto known = allowances.find(id); known != allowances.end()) {
                queries[given].executions.push_back(
                    {id, to_hex0x(account.address), static_cast<int64_t>(known->second.block)});
            }
        }
        TRY(const auto found, database_.run_together(std::move(queries)));
        finish_repeats(drafts, found[own], found[shared]);
        auto rows = found[recipients].begin();
        for (auto& [id, recipient] : recipients_) {
            for (const sql::Row& row : *rows++) {
                recipient = {.address = row.address("address"), .active = row.flag("active")};
            }
        }
        rows = found[funds].begin();
        for (auto& [id, sum] : outstanding_) {
            sum = outstanding_of(*rows++);
        }
        rows = found[given].begin();
        for (const auto& [id, allowance] : allowances) {
            uint256& left = outstanding_.at(id).allowance.emplace(allowance.amount);
            for (const sql::Row& row : *rows++) {
                left = left - std::min(left, row.amount());
            }
        }
        has_lost_ = !std::ranges::all_of(found[lost], &std::vector<sql::Row>::empty);
        return {};
    }

    /// @param own     For each draft, the caller's payment with its idempotency key.
    /// @param shared  For each draft that administrators share, the treasury's with that key.
    static void finish_repeats(const Drafts& drafts, const sql::ExecutionResults& own,
                               const sql::ExecutionResults& shared) {
        auto next_shared = shared.begin();
        for (size_t i = 0; i < drafts.size(); ++i) {
            Draft& draft = *drafts[i];
            const auto others = draft.request().shared_by_admins ? std::span(*next_shared++)
                                                                 : std::span<const sql::Row>();
            if (!own[i].empty() && own[i][0].text("wish") != draft.hash) {
                draft.result = Err(idempotency_key_reused());
            } else if (!own[i].empty()) {
                draft.result = CreatedPayment{.payment = payment_of(own[i][0])};
            } else {
                for (const sql::Row& row : others) {
                    draft.salt = draft.hash;
                    if (row.text("wish") == draft.hash) {
                        draft.result = CreatedPayment{.payment = payment_of(row)};
                    }
                }
            }
        }
    }

    static void postpone_dependent(Drafts& drafts) {
        std::set<std::pair<std::string_view, std::string_view>> keys;
        std::map<std::string_view, size_t> first_groups;
        Drafts kept;
        for (Draft* draft : drafts) {
            const bool first_of_owner =
                first_groups.emplace(draft->owner, draft->group).first->second == draft->group;
            if (keys.emplace(draft->caller().id, draft->request().idempotency_key).second &&
                (first_of_owner || !draft->alone)) {
                kept.push_back(draft);
            }
        }
        drafts = std::move(kept);
    }

    /// A disabled user can only have coins burned or an allowance removed.
    void encode_calls(const Drafts& drafts) {
        for (Draft* draft : drafts) {
            const PaymentRequest& request = draft->request();
            const bool takes_away = request.kind == Kind::burn ||
                                    (request.kind == Kind::grant && request.amount.is_zero());
            std::vector<Address> addresses;
            for (const std::string& id : request.users) {
                const std::optional<Recipient>& user = recipients_.at(id);
                const bool is_eligible =
                    id == users::PAYROLL_KEY_ID
                        ? request.kind == Kind::mint_allowance
                        : id != TREASURY_ID && user && (user->active || takes_away);
                if (!user || !is_eligible) {
                    draft->result = fail(USER_NOT_FOUND, msg::recipient_not_found());
                } else if (id == draft->owner) {
                    draft->result = fail(SELF_PAYMENT, msg::self_payment());
                } else {
                    addresses.push_back(user->address);
                }
            }
            if (!draft->result) {
                draft->call = {.sender = accounts_[draft->owner].address,
                               .data = encode_contract_call(coin_, draft->caller(), request,
                                                            addresses, draft->salt)};
            }
        }
    }

    /// Stores as done the requests that were paid before the database was restored.
    Outcome<void> adopt_lost(const Drafts& drafts) {
        if (!has_lost_) {
            return {};
        }
        std::vector<ContractCall> calls;
        for (const Draft* draft : drafts) {
            calls.push_back(draft->call);
        }
        TRY(const auto lost, find_lost_transactions(database_, calls));
        std::set<Bytes> adopted;
        for (size_t i = 0; i < drafts.size(); ++i) {
            Draft& draft = *drafts[i];
            if (lost[i] && lost[i]->call.data == draft.call.data &&
                adopted.insert(lost[i]->raw).second) {
                Payment payment = new_payment(draft, lost[i]->raw);
                TRY_VOID(database_.run(INSERT_PAYMENT, row_of(draft, payment, lost[i]->nonce,
                                                              to_hex0x(lost[i]->raw))));
                TRY_VOID(adopt_lost_transaction(database_, payment.id, *lost[i]));
                payment.state = Payment::State::done;
                payment.block = static_cast<uint64_t>(lost[i]->block);
                draft.result = CreatedPayment{.payment = std::move(payment)};
            } else if (lost[i] && !all_or_nothing_) {
                // In an all-or-nothing batch, the contract rejects just this payment instead.
                draft.result = Err(idempotency_key_reused());
            }
        }
        return {};
    }

    void check_funds(const Drafts& drafts) {
        for (size_t first = 0, end = 0; first < drafts.size(); first = end) {
            Draft& draft = *drafts[first];
            while (end < drafts.size() && drafts[end]->group == draft.group) {
                ++end;
            }
            if (requires_admin(draft.request().kind)) {
                continue;
            }
            if (auto reserved = reserve(draft, end - first, outstanding_.at(draft.owner));
                !reserved) {
                draft.result = Err(std::move(reserved).error());
            }
        }
    }

    /// Reserves the funds for a group of `count` payments like `draft`. Only bonuses form groups.
    Outcome<void> reserve(const Draft& draft, size_t count, Outstanding& sum) const {
        if (draft.order->unavailable) {
            return Err(*draft.order->unavailable);
        }
        if (sum.count >= PENDING_PER_USER_MAX) {
            return fail(WALLET_OVERLOADED, msg::too_many_pending({.count = sum.count}));
        }
        const bool is_transfer = draft.request().kind == Kind::transfer;
        const uint256 balance = draft.order->balance.value_or(sum.indexed_balance);
        const uint256 available = balance - std::min(sum.transferred, balance);
        // Only a current index shows whether the request repeats a payment that a database restore
        // lost. The contract would give a bonus again, and a transfer may have spent its own funds.
        if (draft.order->catching_up && (!is_transfer || draft.request().amount > available)) {
            return fail(CHAIN_UNAVAILABLE, msg::catching_up_retry());
        }
        if (is_transfer) {
            if (draft.request().amount > available) {
                return fail(INSUFFICIENT_FUNDS,
                            msg::insufficient_funds(
                                {.amount = money::format_amount(available, coin_.decimals),
                                 .symbol = coin_.symbol}));
            }
            sum.transferred = sum.transferred + draft.request().amount;
        } else if (sum.allowance) {
            if (draft.order->allowance &&
                draft.request().amount > *sum.allowance / uint256(count)) {
                return fail(ALLOWANCE_EXCEEDED,
                            msg::allowance_too_small(
                                {.amount = money::format_amount(*sum.allowance, coin_.decimals),
                                 .symbol = coin_.symbol}));
            }
            sum.allowance =
                *sum.allowance - std::min(*sum.allowance, draft.request().amount * uint256(count));
        }
        sum.count += count;
        return {};
    }

    Outcome<void> sign_and_store(const Drafts& drafts) {
        if (drafts.empty()) {
            return {};
        }
        std::map<std::string, int64_t> counts;
        std::map<std::string_view, std::set<size_t>> groups;
        std::vector<custody::SignRequest> requests;
        for (const Draft* draft : drafts) {
            const SigningAccount& account = accounts_[draft->owner];
            requests.push_back(
                {.owner = draft->owner,
                 .stored_key = account.stored_key,
                 .nonce = static_cast<uint64_t>(account.nonce + counts[draft->owner]++),
                 .gas = gas_limit_for(draft->request().users.size()),
                 .data = draft->call.data});
        }
        const auto raws = signer_.sign_all(requests);
        std::map<std::string, custody::SignError> errors;
        for (size_t i = 0; i < drafts.size(); ++i) {
            if (!raws[i]) {
                errors.try_emplace(drafts[i]->owner, raws[i].error());
            }
        }
        for (size_t i = 0; i < drafts.size() && !errors.empty(); ++i) {
            groups[drafts[i]->owner].insert(drafts[i]->group);
        }
        sql::Executions rows;
        for (size_t i = 0; i < drafts.size(); ++i) {
            Draft& draft = *drafts[i];
            if (const auto error = errors.find(draft.owner); error == errors.end()) {
                CreatedPayment created{.payment = new_payment(draft, *raws[i]),
                                       .raw = to_hex0x(*raws[i])};
                rows.push_back(row_of(draft, created.payment,
                                      static_cast<int64_t>(requests[i].nonce), created.raw));
                draft.result = std::move(created);
            } else if (error->second.forbidden && groups[draft.owner].size() > 1 &&
                       !all_or_nothing_) {
                draft.alone = true;
            } else {
                draft.result =
                    fail(error->second.forbidden ? SIGNING_POLICY_VIOLATION : SIGNER_UNAVAILABLE,
                         error->second.text);
            }
        }
        sql::Executions nonces;
        for (const auto& [owner, count] : counts) {
            if (!errors.contains(owner)) {
                nonces.push_back({owner, accounts_[owner].nonce += count});
            }
        }
        TRY_VOID(database_.write_each(INSERT_PAYMENT, std::move(rows)));
        TRY_VOID(database_.write_distinct("UPDATE people SET nonce = $2 WHERE id = $1",
                                          std::move(nonces)));
        return {};
    }

    static Payment new_payment(const Draft& draft, const Bytes& raw) {
        const PaymentRequest& request = draft.request();
        const uint64_t now = now_ms();
        // IDs that start with the time are stored next to each other in the primary key's index.
        return {.id = fmt::format("{:012x}{}", now, store::new_id().substr(12)),
                .user = draft.caller().id,
                .kind = request.kind,
                .receiver = request.users.size() == 1 ? request.users[0] : "",
                .amount = request.amount,
                .category = request.category,
                .note = request.note,
                .transaction = crypto::keccak256(raw),
                .created_ms = now};
    }

    static std::vector<sql::Value> row_of(const Draft& draft, const Payment& payment, int64_t nonce,
                                          const std::string& raw) {
        return {payment.id,
                payment.user,
                draft.request().idempotency_key,
                draft.hash,
                std::string(to_string(payment.kind)),
                payment.receiver,
                payment.amount.to_decimal(),
                payment.category,
                payment.note,
                draft.owner,
                nonce,
                raw,
                to_hex0x(payment.transaction),
                static_cast<int64_t>(payment.created_ms)};
    }

    sql::Database& database_;
    custody::Signer& signer_;
    const Coin& coin_;
    const bool all_or_nothing_;  ///< If true, the first rejected request fails the whole batch.
    std::map<std::string, SigningAccount> accounts_;
    // What look_up() has read for the current round, by user ID.
    std::unordered_map<std::string_view, std::optional<Recipient>> recipients_;
    std::map<std::string_view, Outstanding> outstanding_;
    bool has_lost_ = false;  ///< True if an owner has transactions that the database lost.
};

Outcome<std::vector<Outcome<CreatedPayment>>> create_batch(sql::Database& database,
                                                           custody::Signer& signer,
                                                           const Coin& coin,
                                                           std::span<const PaymentOrder> orders,
                                                           bool all_or_nothing) {
    std::vector<Draft> drafts;
    for (const PaymentOrder& order : orders) {
        Draft draft{.order = &order,
                    .owner = signer_of(*order.caller, *order.request),
                    .hash = request_hash(*order.request),
                    .group = order.joins_previous ? drafts.back().group : drafts.size()};
        if (auto valid = validate_request(*order.caller, *order.request); !valid) {
            draft.result = Err(std::move(valid).error());
        } else if (database.dialect() == sql::Dialect::postgres && !is_storable(*order.request)) {
            draft.result = fail(INVALID_REQUEST, msg::request_not_utf8());
        }
        drafts.push_back(std::move(draft));
    }
    TRY_VOID(sql::transact(database, [&] {
        return PaymentBatch(database, signer, coin, all_or_nothing).run(drafts);
    }));
    std::vector<Outcome<CreatedPayment>> out;
    for (Draft& draft : drafts) {
        out.push_back(*std::move(draft.result));
    }
    return out;
}

}  // namespace

Outcome<std::vector<Outcome<CreatedPayment>>> create_payments(
    sql::Database& database, custody::Signer& signer, const Coin& coin,
    std::span<const PaymentOrder> orders) {
    return create_batch(database, signer, coin, orders, false);
}

Outcome<Payment> create_payment(sql::Database& database, custody::Signer& signer, const Coin& coin,
                                const User& caller, const PaymentRequest& request,
                                const uint256& balance) {
    const PaymentOrder order{.caller = &caller, .request = &request, .balance = balance};
    TRY(auto results, create_batch(database, signer, coin, {&order, 1}, false));
    TRY(CreatedPayment created, std::move(results.front()));
    return std::move(created.payment);
}

Outcome<std::vector<Payment>> create_treasury_payments(sql::Database& database,
                                                       custody::Signer& signer, const Coin& coin,
                                                       const User& admin,
                                                       std::span<const PaymentRequest> requests) {
    std::vector<PaymentOrder> orders;
    for (const PaymentRequest& request : requests) {
        ASSERT(requires_admin(request.kind));
        orders.push_back({.caller = &admin, .request = &request});
    }
    return sql::transact(database, [&]() -> Outcome<std::vector<Payment>> {
        std::vector<Payment> out;
        while (out.size() < orders.size()) {
            const auto part = std::span(orders).subspan(
                out.size(), std::min(orders.size() - out.size(), SIGNED_AT_ONCE_MAX));
            TRY(auto results, create_batch(database, signer, coin, part, true));
            for (Outcome<CreatedPayment>& result : results) {
                out.push_back(std::move(result->payment));
            }
        }
        return out;
    });
}

}  // namespace otento::payments
