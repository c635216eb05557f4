#include <wallet/payments/users.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/schema.hpp>

#include <algorithm>
#include <array>

namespace otento::payments {
namespace {

constexpr std::array<std::string_view, 3> ROLES{"user", "auditor", "admin"};
constexpr std::string_view SELECT =
    "SELECT id, name, email, role, active, address FROM people WHERE ";

Person person_of(const sql::Row& row) {
    return {.id = row.text(0),
            .name = row.text(1),
            .email = row.text(2),
            .role = role_from(row.text(3)).value_or(Role::user),
            .active = row.number(4) != 0,
            .address = fixed_from_hex<20>(row.text(5)).value_or(Address{})};
}

Outcome<std::optional<Person>> find_one(sql::Database& database, std::string_view condition,
                                        std::vector<sql::Value> values) {
    TRY(const auto rows,
        database.run(std::string(SELECT) + std::string(condition), std::move(values)));
    return rows.empty() ? std::nullopt : std::optional(person_of(rows[0]));
}

/// Who has that address now, by their provider's word.
Outcome<std::optional<Person>> find_by_proven_email(sql::Database& database,
                                                    const std::string& email) {
    return find_one(database,
                    "id = (SELECT person FROM proven_emails WHERE email = $1) AND email = $1",
                    {email});
}

Outcome<Person> find_or_make(sql::Database& database, custody::Signer& signer,
                             const Newcomer& newcomer) {
    const auto known = [&] {
        return find_by_identity(database, newcomer.issuer, newcomer.subject);
    };
    TRY(auto person, known());
    // A token that tells no name changes none.
    const bool told = newcomer.name != newcomer.subject;
    if (person && told && (person->name != newcomer.name || person->email != newcomer.email)) {
        person->name = newcomer.name;
        person->email = newcomer.email;
        TRY_VOID(database.run("UPDATE people SET name = $2, email = $3 WHERE id = $1",
                              {person->id, person->name, person->email}));
    }
    if (person) {
        return *std::move(person);
    }
    const std::string id = newcomer.issuer == OFFICE ? OFFICE : new_id();
    const auto key = signer.make_key(id);
    if (!key) {
        return Err(Refusal(Refusal::Kind::trouble, key.error()));
    }
    // On any conflict: two wallets that both make the office meet in its id first.
    TRY_VOID(database.run(
        "INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key, "
        "nonce, created_ms) VALUES ($1, $2, $3, $4, $5, $6, 1, $7, $8, 0, $9) ON CONFLICT DO "
        "NOTHING",
        {id, newcomer.issuer, newcomer.subject, newcomer.name, newcomer.email,
         std::string(to_string(newcomer.role)), to_hex0x(key->address), key->kept,
         static_cast<int64_t>(now_ms())}));
    TRY(person, known());  // Also if somebody else was faster.
    if (!person) {
        return Err(Refusal(Refusal::Kind::conflict, "the new account's key is somebody else's"));
    }
    return *std::move(person);
}

bool is_in_office(const Person& person) {
    return person.active && person.role == Role::admin;
}

/// A part of a text, for LIKE with '\' as its escape.
std::string pattern_of(std::string_view part) {
    std::string out = "%";
    for (const char c : part) {
        if (c == '%' || c == '_' || c == '\\') {
            out.push_back('\\');
        }
        out.push_back(c);
    }
    return out + "%";
}

}  // namespace

std::string_view to_string(Role role) noexcept {
    return ROLES[static_cast<size_t>(role)];
}

std::optional<Role> role_from(std::string_view text) noexcept {
    const auto found = std::ranges::find(ROLES, text);
    return found == ROLES.end() ? std::nullopt
                                : std::optional(static_cast<Role>(found - ROLES.begin()));
}

Outcome<Person> admit(sql::Database& database, custody::Signer& signer, const Newcomer& newcomer) {
    if (newcomer.issuer == EMPLOYEES) {
        TRY(auto logged_in, find_by_proven_email(database, newcomer.email));
        if (logged_in) {
            return *std::move(logged_in);
        }
    }
    if (!newcomer.email_is_proven || newcomer.email.empty()) {
        return find_or_make(database, signer, newcomer);
    }
    TRY_VOID(database.run(
        "UPDATE people SET issuer = $1, subject = $2 WHERE issuer = $3 AND subject = $4 AND NOT "
        "EXISTS (SELECT 1 FROM people WHERE issuer = $1 AND subject = $2)",
        {newcomer.issuer, newcomer.subject, std::string(EMPLOYEES), newcomer.email}));
    TRY(Person person, find_or_make(database, signer, newcomer));
    TRY(const auto owner, find_by_proven_email(database, newcomer.email));
    if (!owner || owner->id != person.id) {
        TRY_VOID(
            database.run("INSERT INTO proven_emails(email, person) VALUES ($1, $2) ON CONFLICT "
                         "(email) DO UPDATE SET person = excluded.person",
                         {newcomer.email, person.id}));
    }
    return person;
}

Outcome<std::optional<Person>> find_by_identity(sql::Database& database, const std::string& issuer,
                                                const std::string& subject) {
    return find_one(database, "issuer = $1 AND subject = $2", {issuer, subject});
}

Outcome<std::optional<Person>> find_person(sql::Database& database, const std::string& id) {
    return find_one(database, "id = $1", {id});
}

Outcome<std::vector<Person>> search_people(sql::Database& database, std::string_view part, bool all,
                                           int64_t most) {
    TRY(const auto rows,
        database.run(std::string(SELECT) +
                         "(lower(name) LIKE lower($1) ESCAPE '\\' OR lower(email) LIKE lower($1) "
                         "ESCAPE '\\') AND active >= $2 AND id <> 'office' ORDER BY name, id LIMIT "
                         "$3",
                     {pattern_of(part), int64_t{all ? 0 : 1}, most}));
    std::vector<Person> out;
    std::ranges::transform(rows, std::back_inserter(out), person_of);
    return out;
}

Outcome<Person> change_person(sql::Database& database, const std::string& id,
                              const Change& change) {
    return sql::transact(database, [&]() -> Outcome<Person> {
        // One change after the other: two who dismiss each other would each count on the other.
        TRY_VOID(database.run("UPDATE marks SET value = value WHERE name = 'version'"));
        TRY(auto person, find_person(database, id));
        if (!person || id == OFFICE) {
            return Err(Refusal(Refusal::Kind::absent, "there is nobody with that id"));
        }
        const bool was_in_office = is_in_office(*person);
        person->role = change.role.value_or(person->role);
        person->active = change.active.value_or(person->active);
        TRY(const auto admins,
            database.run("SELECT count(*) FROM people WHERE role = 'admin' AND active = 1"));
        if (was_in_office && !is_in_office(*person) && admins[0].number(0) <= 1) {
            return Err(Refusal(Refusal::Kind::conflict,
                               "this is the last administrator: make somebody else one first"));
        }
        if (change.role) {
            TRY_VOID(set_role(database, id, *change.role));
        }
        if (change.active) {
            TRY_VOID(database.run("UPDATE people SET active = $2 WHERE id = $1",
                                  {id, int64_t{*change.active ? 1 : 0}}));
        }
        return *std::move(person);
    });
}

Outcome<void> set_role(sql::Database& database, const std::string& id, Role role) {
    TRY_VOID(database.run("UPDATE people SET role = $2 WHERE id = $1",
                          {id, std::string(to_string(role))}));
    return {};
}

}  // namespace otento::payments
