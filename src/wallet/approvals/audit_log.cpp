#include <wallet/approvals/audit_log.hpp>

#include <wallet/money/amount.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <limits>
#include <set>

namespace otento::approvals {
namespace {

using payments::Kind;
using store::now_ms;

constexpr std::array<std::string_view, 4> STEP_NAMES{"did", "proposed", "approved", "withdrew"};
constexpr size_t USER_ID_DIGITS = 32;

constexpr std::string_view INSERT_AUDIT_EVENT = R"(
    INSERT INTO deeds(id, person, deed, at_ms, action, step, proposer, target, amount, recipients,
                      note, operations, counted, request, search_text, message)
    VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15, $16))";

// Events of earlier releases have no search text.
constexpr std::string_view SELECT_AUDIT_EVENTS = R"(
    SELECT d.id, p.name AS admin_name, p.email AS admin_email, d.deed, d.message, d.at_ms,
           d.action, d.target, d.amount, d.recipients,
           d.note, d.step, q.name AS proposer_name, t.name AS user_name, d.operations, t.email AS user_email
    FROM deeds d
    LEFT JOIN people p ON p.id = d.person
    LEFT JOIN people q ON q.id = d.proposer
    LEFT JOIN people t ON t.id = d.target
    WHERE d.at_ms <= $1 AND (d.at_ms < $1 OR d.id < $2)
      AND (d.search_text LIKE $3 ESCAPE '\' OR p.search_text LIKE $3 ESCAPE '\'
           OR (d.search_text = '' AND replace(lower(d.deed), ' ', '') LIKE $3 ESCAPE '\'))
    ORDER BY d.at_ms DESC, d.id DESC LIMIT $4)";

/// Replaces the user IDs in a description, as earlier releases wrote them, with names. An ID that
/// follows the word "ID" stays, because it distinguishes accounts with the same name.
Outcome<std::string> with_user_names(sql::Database& database, std::string_view text) {
    std::string out;
    while (!text.empty()) {
        const size_t digits = std::min(text.find_first_not_of("0123456789abcdef"), text.size());
        std::string word(text.substr(0, std::max<size_t>(digits, 1)));
        text.remove_prefix(word.size());
        if (digits == USER_ID_DIGITS && !out.ends_with("ID ")) {
            TRY(word, user_label(database, word));
        }
        out += word;
    }
    return out;
}

Outcome<std::string> append_event(sql::Database& database, const User& admin,
                                  const Message& message, const AuditRecord& record) {
    const std::string description = message.english();
    // Distinct times keep consecutive events in their order.
    TRY(const auto latest, database.run("SELECT max(at_ms) FROM deeds"));
    const int64_t at_ms = std::max(static_cast<int64_t>(now_ms()), latest[0].number() + 1);
    const Action& action = record.action;
    std::string id = store::new_id();
    TRY_VOID(database.run(
        INSERT_AUDIT_EVENT,
        {id, admin.id, description, at_ms, action.kind,
         std::string(action.kind.empty() ? "" : STEP_NAMES[static_cast<size_t>(record.step)]),
         record.proposer_id, action.user_id, action.amount.to_decimal(),
         static_cast<int64_t>(action.recipients), action.note,
         static_cast<int64_t>(record.operations.size()), int64_t{record.counts_against_limit},
         record.request_id, users::search_form(admin.name + " " + admin.email + " " + description),
         message.stored()}));
    return id;
}

/// Returns a LIKE pattern for search text that contains `text`.
std::string audit_search_pattern(std::string_view text) {
    std::string out = "%";
    for (const char c : users::search_form(text)) {
        out += c == '%' || c == '_' || c == '\\' ? std::string{'\\', c} : std::string{c};
    }
    return out + "%";
}

/// Sets an event's outcome from the state of its transactions, and appends it to the description.
void add_outcome(AuditEvent& event) {
    const Unconfirmed& open = event.unconfirmed;
    event.outcome = open.pending > 0 ? "sending" : open.failed > 0 ? "failed" : "done";
    Message& text = event.description;
    if (open.pending > 0) {
        text = msg::outcome_pending({.event = text});
    } else if (open.failed == 0) {
        text = msg::outcome_confirmed({.event = text});
    } else if (open.failed == event.operations) {
        text = msg::outcome_failed({.cause = open.failure, .event = text});
    } else {
        text = msg::outcome_partly_failed({.cause = open.failure,
                                           .event = text,
                                           .failed = open.failed,
                                           .total = event.operations});
    }
}

AuditEvent audit_event_of(const sql::Row& row) {
    return {.cursor = fmt::format("{}.{}", row.number("at_ms"), row.text("id")),
            .admin_name = row.text("admin_name"),
            .admin_email = row.text("admin_email"),
            .description = row.message(row.text("message").empty() ? "deed" : "message"),
            .at_ms = row.natural("at_ms"),
            .action = {.kind = row.text("action"),
                       .user_id = row.text("target"),
                       .amount = row.amount("amount"),
                       .recipients = row.natural("recipients"),
                       .note = row.text("note")},
            .step = row.text("step"),
            .proposer_name = row.text("proposer_name"),
            .user_name = row.text("user_name"),
            .user_email = row.text("user_email"),
            .operations = row.natural("operations")};
}

}  // namespace

uint256 Action::total() const {
    return kind == to_string(Kind::grant) ? amount * uint256(recipients) : amount;
}

Outcome<std::string> user_label(sql::Database& database, const std::string& id) {
    TRY(const auto user, users::find_user(database, id));
    if (!user) {
        return id;
    }
    return user->email.empty() ? user->name : fmt::format("{} ({})", user->name, user->email);
}

Outcome<Message> with_user_labels(sql::Database& database, const Message& text,
                                  std::span<const std::string> user_ids) {
    constexpr size_t LABELS_MAX = 50;
    std::vector<std::string> labels;
    std::set<std::string_view> seen;
    for (const std::string& id : user_ids) {
        if (seen.insert(id).second && labels.size() < LABELS_MAX) {
            TRY(labels.emplace_back(), user_label(database, id));
        }
    }
    const std::string users =
        fmt::format("{}{}", fmt::join(labels, ", "), seen.size() > labels.size() ? ", …" : "");
    return msg::with_users({.action = text, .users = users});
}

Outcome<Message> describe_action(const AdminContext& context, const Action& action) {
    if (!action.description.empty()) {
        return action.description;
    }
    const std::string amount = payments::with_symbol(context.coin, action.amount);
    const Message people = action.recipients == 1
                               ? msg::one_person()
                               : msg::several_people({.count = action.recipients});
    const std::string& kind = action.kind;
    if (kind == to_string(Kind::mint) || kind == to_string(Kind::burn)) {
        TRY(std::string user, user_label(context.database, action.user_id));
        user += action.note.empty() ? "" : fmt::format(", \"{}\"", action.note);
        return kind == to_string(Kind::mint) ? msg::mint_coins({.amount = amount, .user = user})
                                             : msg::burn_coins({.amount = amount, .user = user});
    }
    if (kind == to_string(Kind::grant)) {
        return msg::grant_allowance({.amount = amount, .people = people});
    }
    if (kind == PAYROLL_ACTION) {
        return msg::pay_payroll({.amount = amount, .name = action.note, .people = people});
    }
    if (kind == UPLOAD_ACTION) {
        return msg::upload_payroll({.amount = amount, .name = action.note, .people = people});
    }
    return kind == LIMIT_ACTION              ? msg::set_limit({.amount = amount})
           : kind == IMPORT_ACTION           ? msg::import_people({.people = people})
           : kind == to_string(Kind::period) ? msg::start_period()
           : kind == to_string(Kind::pause)  ? msg::pause_payments()
                                             : msg::resume_payments();
}

Outcome<std::string> record_action(const AdminContext& context, const AuditRecord& record) {
    TRY(Message description, describe_action(context, record.action));
    if (record.step == Step::proposed) {
        description = msg::proposed_action({.action = description});
    } else if (record.step != Step::did) {
        TRY(const std::string proposer, user_label(context.database, record.proposer_id));
        description = record.step == Step::approved
                          ? msg::approved_action({.action = description, .proposer = proposer})
                          : msg::withdrew_action({.action = description, .proposer = proposer});
    }
    TRY(std::string id, append_event(context.database, context.admin, description, record));
    TRY_VOID(store_operations(context.database, id, record.operations));
    return id;
}

Outcome<void> record_audit_event(sql::Database& database, const User& admin,
                                 const Message& description) {
    TRY_VOID(append_event(database, admin, description, {}));
    return {};
}

Outcome<std::optional<Submission>> find_earlier_result(sql::Database& database,
                                                       const std::string& request_id) {
    TRY(const auto rows, database.run(R"(
        SELECT o.payment, d.action, d.note
        FROM deeds d LEFT JOIN admin_operations o ON o.event = d.id
        WHERE d.request = $1 ORDER BY o.position)",
                                      {request_id}));
    Submission out;
    for (const sql::Row& row : rows) {
        if (row.text("action") == PAYROLL_ACTION) {
            out.payroll_name = row.text("note");
        } else if (!row.text("payment").empty()) {
            out.payment_ids.push_back(row.text("payment"));
        }
    }
    return rows.empty() ? std::nullopt : std::optional(std::move(out));
}

Outcome<std::string> find_action_kind(sql::Database& database, const std::string& request_id) {
    TRY(const auto rows,
        database.run("SELECT action FROM deeds WHERE request = $1 LIMIT 1", {request_id}));
    return rows.empty() ? std::string() : rows[0].text();
}

Outcome<std::vector<AuditEvent>> list_audit_events(sql::Database& database, int64_t limit,
                                                   const AuditQuery& query) {
    int64_t before_ms = std::numeric_limits<int64_t>::max();
    std::string before_id;
    if (!query.before.empty()) {
        const char* const end = query.before.data() + query.before.size();
        const auto [dot, error] = std::from_chars(query.before.data(), end, before_ms);
        if (error != std::errc() || dot == end || *dot != '.') {
            return fail(INVALID_REQUEST, msg::audit_cursor_invalid());
        }
        before_id.assign(dot + 1, end);
    }
    TRY(const auto rows,
        database.run(SELECT_AUDIT_EVENTS,
                     {before_ms, before_id, audit_search_pattern(query.text), limit}));
    std::vector<AuditEvent> out;
    if (rows.empty()) {
        return out;
    }
    TRY(auto unconfirmed, unconfirmed_operations(database, rows.back().natural("at_ms")));
    for (const sql::Row& row : rows) {
        AuditEvent event = audit_event_of(row);
        if (event.action.kind.empty() && row.text("message").empty()) {
            TRY(std::string named, with_user_names(database, row.text("deed")));
            event.description = Message::from_stored(std::move(named));
        } else if (event.operations > 0) {
            event.unconfirmed = unconfirmed[row.text("id")];
            add_outcome(event);
        }
        out.push_back(std::move(event));
    }
    return out;
}

}  // namespace otento::approvals
