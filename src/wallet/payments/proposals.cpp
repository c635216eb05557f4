#include <wallet/payments/proposals.hpp>

#include <wallet/payments/approval_limit.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::payments {
namespace {

constexpr std::string_view INSERT_PROPOSAL = R"(
    INSERT INTO proposals(id, person, kind, receiver, amount, at_ms, note, recipients,
                          recipient_ids)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9))";

constexpr std::string_view SELECT_PROPOSALS = R"(
    SELECT q.id, q.person, p.name, q.kind, q.receiver, q.amount, q.recipients, q.note, r.name,
           r.email, q.at_ms
    FROM proposals q
    LEFT JOIN people p ON p.id = q.person
    LEFT JOIN people r ON r.id = q.receiver )";

Proposal proposal_of(const sql::Row& row) {
    return {.id = row.text(0),
            .proposer_id = row.text(1),
            .proposer_name = row.text(2),
            .action = {.kind = row.text(3),
                       .user_id = row.text(4),
                       .amount = stored_amount(row.text(5)),
                       .recipients = static_cast<uint64_t>(row.number(6)),
                       .note = row.text(7)},
            .receiver_name = row.text(8),
            .receiver_email = row.text(9),
            .created_ms = static_cast<uint64_t>(row.number(10))};
}

}  // namespace

Outcome<Submission> store_proposal(const AdminContext& context, const std::string& id,
                                   const Action& action,
                                   std::span<const std::string> recipient_ids) {
    TRY_VOID(context.database.run(
        INSERT_PROPOSAL,
        {id, context.admin.id, action.kind, action.user_id, action.amount.to_decimal(),
         static_cast<int64_t>(now_ms()), action.note, static_cast<int64_t>(action.recipients),
         fmt::format("{}", fmt::join(recipient_ids, " "))}));
    TRY_VOID(record_action(context, {.action = action, .step = Step::proposed}));
    return Submission{.proposal_id = id};
}

Outcome<std::optional<Proposal>> find_proposal(sql::Database& database, const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_PROPOSALS) + "WHERE q.id = $1", {id}));
    return rows.empty() ? std::nullopt : std::optional(proposal_of(rows[0]));
}

Outcome<std::vector<std::string>> proposal_recipients(sql::Database& database,
                                                      const std::string& id) {
    TRY(const auto rows, database.run("SELECT recipient_ids FROM proposals WHERE id = $1", {id}));
    const std::string text = rows.empty() ? std::string() : rows[0].text(0);
    std::vector<std::string> out;
    for (size_t begin = 0; begin < text.size();) {
        const size_t end = std::min(text.find(' ', begin), text.size());
        out.push_back(text.substr(begin, end - begin));
        begin = end + 1;
    }
    return out;
}

Outcome<std::vector<Proposal>> list_proposals(sql::Database& database) {
    TRY(const auto rows, database.run(std::string(SELECT_PROPOSALS) + "ORDER BY q.at_ms"));
    std::vector<Proposal> out;
    std::ranges::transform(rows, std::back_inserter(out), proposal_of);
    return out;
}

Outcome<void> delete_proposal(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run("DELETE FROM proposals WHERE id = $1", {id}));
    return {};
}

Outcome<void> withdraw_proposal(const AdminContext& context, const std::string& id) {
    return transact_as_admin(context.database, [&]() -> Outcome<void> {
        TRY(const auto proposal, find_proposal(context.database, id));
        if (!proposal) {
            return {};
        }
        TRY_VOID(record_action(context, {.action = proposal->action,
                                         .step = Step::withdrew,
                                         .proposer_id = proposal->proposer_id}));
        return delete_proposal(context.database, id);
    });
}

}  // namespace otento::payments
