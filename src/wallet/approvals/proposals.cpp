#include <wallet/approvals/proposals.hpp>

#include <wallet/approvals/approval_limit.hpp>
#include <wallet/store/events.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::approvals {
namespace {

using store::now_ms;
using users::Role;
using users::TREASURY_ID;

constexpr std::string_view INSERT_PROPOSAL = R"(
    INSERT INTO proposals(id, person, kind, receiver, amount, at_ms, note, recipients,
                          recipient_ids, description)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10))";

constexpr std::string_view SELECT_PROPOSALS = R"(
    SELECT q.id, q.person, p.name AS proposer_name, q.kind, q.receiver, q.amount, q.recipients,
           q.note, r.name AS receiver_name,
           r.email, q.at_ms, q.description
    FROM proposals q
    LEFT JOIN people p ON p.id = q.person
    LEFT JOIN people r ON r.id = q.receiver )";

Proposal proposal_of(const sql::Row& row) {
    return {.id = row.text("id"),
            .proposer_id = row.text("person"),
            .proposer_name = row.text("proposer_name"),
            .action = {.kind = row.text("kind"),
                       .user_id = row.text("receiver"),
                       .amount = row.amount("amount"),
                       .recipients = row.natural("recipients"),
                       .note = row.text("note"),
                       .description = row.message("description")},
            .receiver_name = row.text("receiver_name"),
            .receiver_email = row.text("email"),
            .created_ms = row.natural("at_ms")};
}

/// Returns the proposals in rows of SELECT_PROPOSALS, with their details.
Outcome<std::vector<Proposal>> proposals_in(sql::Database& database,
                                            const std::vector<sql::Row>& rows) {
    std::vector<Proposal> out;
    sql::Executions ids;
    for (const sql::Row& row : rows) {
        out.push_back(proposal_of(row));
        ids.push_back({row.text("id")});
    }
    TRY(const auto details,
        database.run_each("SELECT name, value FROM proposal_details WHERE proposal = $1",
                          std::move(ids)));
    for (size_t i = 0; i < out.size(); ++i) {
        for (const sql::Row& row : details[i]) {
            out[i].action.details.emplace(row.text("name"), row.text("value"));
        }
    }
    return out;
}

}  // namespace

Outcome<Submission> store_proposal(const AdminContext& context, const std::string& id,
                                   const Action& action,
                                   std::span<const std::string> recipient_ids) {
    TRY_VOID(context.database.run(
        INSERT_PROPOSAL,
        {id, context.admin.id, action.kind, action.user_id, action.amount.to_decimal(),
         static_cast<int64_t>(now_ms()), action.note, static_cast<int64_t>(action.recipients),
         fmt::format("{}", fmt::join(recipient_ids, " ")), action.description.stored()}));
    for (const auto& [name, value] : action.details) {
        TRY_VOID(context.database.run(
            "INSERT INTO proposal_details(proposal, name, value) VALUES ($1, $2, $3)",
            {id, name, value}));
    }
    TRY(const std::string event,
        record_action(context, {.action = action, .step = Step::proposed}));
    TRY_VOID(announce_proposal(context.database, event, context.admin.id));
    return Submission{.proposal_id = id};
}

Outcome<void> announce_proposal(sql::Database& database, const std::string& key,
                                const std::string& proposer_id) {
    return store::record_event(database,
                               {.id = fmt::format("{} {}", store::PROPOSAL_CREATED, key),
                                .type = std::string(store::PROPOSAL_CREATED),
                                .actor_id = proposer_id == TREASURY_ID ? "" : proposer_id});
}

Outcome<void> check_approver(sql::Database& database, const std::string& proposer_id,
                             const User& approver) {
    TRY(const auto proposer, users::find_user(database, proposer_id));
    if (proposer_id == approver.id || (proposer && proposer->merged_into == approver.id)) {
        return fail(SELF_APPROVAL, msg::self_approval());
    }
    if (proposer_id != TREASURY_ID &&
        !(proposer && proposer->active && proposer->role == Role::admin)) {
        return fail(PERMISSION_DENIED, msg::proposer_not_admin());
    }
    return {};
}

Outcome<std::optional<Proposal>> find_proposal(sql::Database& database, const std::string& id) {
    TRY(const auto rows, database.run(std::string(SELECT_PROPOSALS) + "WHERE q.id = $1", {id}));
    TRY(auto found, proposals_in(database, rows));
    return found.empty() ? std::nullopt : std::optional(std::move(found[0]));
}

Outcome<std::vector<std::string>> proposal_recipients(sql::Database& database,
                                                      const std::string& id) {
    TRY(const auto rows, database.run("SELECT recipient_ids FROM proposals WHERE id = $1", {id}));
    const std::string text = rows.empty() ? std::string() : rows[0].text();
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
    return proposals_in(database, rows);
}

Outcome<void> delete_proposal(sql::Database& database, const std::string& id) {
    TRY_VOID(database.run("DELETE FROM proposals WHERE id = $1", {id}));
    TRY_VOID(database.run("DELETE FROM proposal_details WHERE proposal = $1", {id}));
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

}  // namespace otento::approvals
