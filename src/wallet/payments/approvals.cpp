#include <wallet/payments/approvals.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/format.h>

namespace otento::payments {
namespace {

/// The stored kind of a proposal to raise the approval limit.
constexpr std::string_view LIMIT_PROPOSAL = "limit";

constexpr std::string_view INSERT_PROPOSAL = R"(
    INSERT INTO proposals(id, person, kind, receiver, amount, at_ms)
    VALUES ($1, $2, $3, $4, $5, $6)
    ON CONFLICT DO NOTHING)";

constexpr std::string_view SELECT_PROPOSALS = R"(
    SELECT q.id, q.person, p.name, q.kind, r.name, q.amount, q.at_ms
    FROM proposals q
    LEFT JOIN people p ON p.id = q.person
    LEFT JOIN people r ON r.id = q.receiver
    ORDER BY q.at_ms)";

/// The mint, burn or approval limit change that one administrator proposes for another to approve.
struct ProposalTerms {
    std::string kind{};
    /// The ID of the user to mint coins for or burn coins from. Empty if the proposal changes the
    /// approval limit.
    std::string user_id{};
    uint256 amount{};
};

/// Returns the approval limit, or nothing if none has been set.
Outcome<std::optional<uint256>> read_approval_limit(sql::Database& database) {
    TRY(const std::string text, read_metadata(database, APPROVAL_LIMIT_KEY));
    return text.empty() ? std::nullopt : std::optional(uint256::parse(text).value_or(uint256{}));
}

/// Derives a proposal's ID from the request, so that a retry with the same idempotency key finds
/// the same proposal. The hash input must not change between releases.
std::string make_proposal_id(const AdminContext& context, const ProposalTerms& terms) {
    if (context.idempotency_key.empty()) {
        return new_id();
    }
    const Hash hash = crypto::keccak256(
        bytes_of(fmt::format("{}\n{}\n{}\n{}\n{}", context.admin.id, context.idempotency_key,
                             terms.kind, terms.amount.to_decimal(), terms.user_id)));
    return to_hex(BytesView(hash).first(16));
}

/// Returns the payment request that carries out a proposed mint or burn. Its idempotency key is
/// derived from the proposal ID and shared by all administrators, so the proposal executes only
/// once.
PaymentRequest request_for_proposal(const std::string& id, const ProposalTerms& terms) {
    return {.kind = terms.kind == to_string(Kind::mint) ? Kind::mint : Kind::burn,
            .users = {terms.user_id},
            .amount = terms.amount,
            .idempotency_key = "proposal " + id,
            .shared_by_admins = true};
}

Outcome<Submission> store_proposal(const AdminContext& context, const std::string& id,
                                   const ProposalTerms& terms) {
    TRY_VOID(context.database.run(INSERT_PROPOSAL,
                                  {id, context.admin.id, terms.kind, terms.user_id,
                                   terms.amount.to_decimal(), static_cast<int64_t>(now_ms())}));
    return Submission{.proposal_id = id};
}

}  // namespace

Outcome<bool> is_within_approval_limit(sql::Database& database, const uint256& amount) {
    TRY(const auto limit, read_approval_limit(database));
    return !limit || amount <= *limit;
}

Outcome<Submission> set_approval_limit(const AdminContext& context, const uint256& limit) {
    TRY(const bool is_not_raised, is_within_approval_limit(context.database, limit));
    if (!is_not_raised) {
        // Without approval, one administrator could bypass the limit by raising it.
        const ProposalTerms terms{.kind = std::string(LIMIT_PROPOSAL), .amount = limit};
        return store_proposal(context, make_proposal_id(context, terms), terms);
    }
    TRY_VOID(write_metadata(context.database, APPROVAL_LIMIT_KEY, limit.to_decimal()));
    return Submission{};
}

Outcome<Submission> propose(const AdminContext& context, Kind kind, const std::string& user_id,
                            const uint256& amount) {
    const ProposalTerms terms{
        .kind = std::string(to_string(kind)), .user_id = user_id, .amount = amount};
    const std::string id = make_proposal_id(context, terms);
    TRY(const auto approved,
        find_by_idempotency_key(context.database, context.admin, request_for_proposal(id, terms)));
    if (approved) {
        return Submission{.payment_ids = {approved->id}};
    }
    return store_proposal(context, id, terms);
}

Outcome<Submission> approve_proposal(const AdminContext& context, const std::string& id) {
    TRY(const auto rows,
        context.database.run("SELECT person, kind, receiver, amount FROM proposals WHERE id = $1",
                             {id}));
    if (rows.empty()) {
        return Err(Error(PROPOSAL_NOT_FOUND,
                         "proposal not found; it may have been approved or withdrawn"));
    }
    if (rows[0].text(0) == context.admin.id) {
        return Err(Error(SELF_APPROVAL,
                         "you cannot approve your own proposal; ask another administrator"));
    }
    const ProposalTerms terms{.kind = rows[0].text(1),
                              .user_id = rows[0].text(2),
                              .amount = uint256::parse(rows[0].text(3)).value_or(uint256{})};
    Submission out;
    if (terms.kind == LIMIT_PROPOSAL) {
        TRY_VOID(write_metadata(context.database, APPROVAL_LIMIT_KEY, terms.amount.to_decimal()));
    } else {
        TRY(const Payment payment,
            create_payment(context.database, context.signer, context.coin, context.admin,
                           request_for_proposal(id, terms), uint256{}));
        out.payment_ids.push_back(payment.id);
    }
    TRY_VOID(delete_proposal(context.database, id));
    return out;
}

Outcome<void> delete_proposal(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run("DELETE FROM proposals WHERE id = $1", {id}));
    return {};
}

Outcome<std::vector<Proposal>> list_proposals(sql::Database& database) {
    TRY(const auto rows, database.run(SELECT_PROPOSALS));
    std::vector<Proposal> out;
    for (const sql::Row& row : rows) {
        out.push_back({.id = row.text(0),
                       .proposer_id = row.text(1),
                       .proposer_name = row.text(2),
                       .kind = row.text(3),
                       .receiver_name = row.text(4),
                       .amount = uint256::parse(row.text(5)).value_or(uint256{}),
                       .created_ms = static_cast<uint64_t>(row.number(6))});
    }
    return out;
}

}  // namespace otento::payments
