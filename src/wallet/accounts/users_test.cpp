// Tests identities, roles, search, imports, merges and tokens on a SQLite database.
#include <wallet/users/users.hpp>

#include <common/base/hex.hpp>
#include <wallet/accounts/employees.hpp>
#include <wallet/accounts/merges.hpp>
#include <wallet/accounts/testing/users_fixture.hpp>
#include <wallet/accounts/user_changes.hpp>
#include <wallet/custody/local_signer.hpp>
#include <wallet/payments/testing/payments_fixture.hpp>
#include <wallet/store/schema.hpp>
#include <wallet/users/sessions.hpp>
#include <wallet/users/user_emails.hpp>
#include <wallet/users/user_search.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <set>

namespace otento::accounts {
namespace {

using store::now_ms;

TEST_F(UsersTest, pays_only_imported_or_verified_addresses) {
    const User impostor = *log_in({.subject = "i", .email = "new@x", .email_verified = false});
    EXPECT_EQ(payee("new@x"), "USER_NOT_FOUND");
    EXPECT_EQ(found("new@x"), Names{});
    const User newcomer = imported("New", " New@X");
    EXPECT_NE(newcomer.id, impostor.id);
    EXPECT_EQ(payee("NEW@x"), newcomer.id);
    EXPECT_EQ(found("new@x", true).size(), 2u);
    EXPECT_EQ(users::list_duplicates(*database, "", 5)->at(0).users.size(), 2u);
    EXPECT_EQ(log_in({.subject = "e", .email = "new@x"}).error().code, EMAIL_NOT_VERIFIED);
    EXPECT_EQ(log_in({.subject = "w", .email = "ｎew@x", .email_verified = true}).error().code,
              EMAIL_NOT_VERIFIED);
    EXPECT_EQ(verified("new").id, newcomer.id);
}

TEST_F(UsersTest, follows_a_changed_address_until_another_user_has_it) {
    const User kim = verified("kim");
    ASSERT_TRUE(log_in({.subject = "kim", .email = "lee@x", .email_verified = true}));
    EXPECT_TRUE(users::find_payee(*database, "kim@x")->is_former_address);
    EXPECT_EQ(imported("Old table", "kim@x").id, kim.id);
    const User successor = *log_in({.subject = "2", .email = "kim@x", .email_verified = true});
    EXPECT_EQ(payee("kim@x"), successor.id);
    ASSERT_TRUE(users::update_user(*database, successor.id, {.active = false}));
    EXPECT_EQ(payee("kim@x"), "ACCOUNT_DISABLED");
    EXPECT_NE(verified("lee").id, kim.id) << "an address does not open another login's account";
    EXPECT_EQ(payee("lee@x"), "AMBIGUOUS_EMAIL");
}

TEST_F(UsersTest, keeps_stored_values_and_writes_nothing_when_claims_are_missing) {
    const User jo = imported("Jo Juniper", "jo@x");
    ASSERT_TRUE(log_in(
        {.subject = "jo", .email = "jo@x", .email_verified = true, .group_role = Role::admin}));
    const int64_t writes = number("SELECT total_changes()");
    for (const char* email : {"", "jo@x", "typed@x"}) {
        const User user = *log_in({.subject = "jo", .email = email});
        EXPECT_EQ(user.name, "Jo Juniper");
        EXPECT_EQ(user.email, "jo@x");
        EXPECT_EQ(user.role, Role::admin);
    }
    EXPECT_EQ(number("SELECT total_changes()"), writes);
    EXPECT_EQ(payee("jo@x"), jo.id);
}

TEST_F(UsersTest, applies_the_latest_change_of_a_role) {
    verified("boss", Role::admin);
    const User jo = verified("jo", Role::user);
    ASSERT_TRUE(users::update_user(*database, jo.id, {.role = Role::auditor}));
    EXPECT_EQ(verified("jo", Role::user).role, Role::auditor);
    EXPECT_EQ(verified("jo", Role::admin).role, Role::admin);
    EXPECT_EQ(verified("jo", Role::user).role, Role::user);
    EXPECT_EQ(verified("jo", Role::admin).role, Role::admin);
    ASSERT_TRUE(users::update_user(*database, jo.id, {.role = Role::user}));
    EXPECT_EQ(verified("jo", Role::admin).role, Role::user);
}

TEST_F(UsersTest, appoints_first_admins_once_or_when_there_is_none) {
    const LoginPolicy rules{.first_admins = {"jo@x"}};
    EXPECT_EQ(log_in({.subject = "i", .email = "jo@x"}, rules)->role, Role::user);
    const User jo = verified("jo", {}, rules);
    EXPECT_EQ(jo.role, Role::admin);
    verified("boss", Role::admin);
    ASSERT_TRUE(users::update_user(*database, jo.id, {.role = Role::user}));
    EXPECT_EQ(verified("jo", {}, rules).role, Role::user);
    verified("boss", Role::user);
    EXPECT_EQ(verified("jo", {}, rules).role, Role::admin);
}

TEST_F(UsersTest, does_not_appoint_the_next_owner_of_a_first_admins_address) {
    const LoginPolicy rules{.first_admins = {"jo@x"}};
    verified("jo", {}, rules);
    ASSERT_TRUE(log_in({.subject = "jo", .email = "joanna@x", .email_verified = true}));
    EXPECT_EQ(log_in({.subject = "2", .email = "jo@x", .email_verified = true}, rules)->role,
              Role::user);
}

TEST_F(UsersTest, ignores_the_claims_of_an_older_token) {
    const auto role_with = [&](Role group_role, bool is_login, int64_t issued_s) {
        return log_in({.subject = "jo",
                       .name = "Jo",
                       .group_role = group_role,
                       .is_login = is_login,
                       .issued_s = issued_s})
            ->role;
    };
    EXPECT_EQ(role_with(Role::user, true, 100), Role::user);
    EXPECT_EQ(role_with(Role::user, true, 200), Role::user);
    EXPECT_EQ(role_with(Role::admin, false, 150), Role::user);
    EXPECT_EQ(role_with(Role::admin, false, 250), Role::admin);
    EXPECT_EQ(role_with(Role::user, true, 250), Role::user);
    EXPECT_EQ(role_with(Role::admin, false, 250), Role::user);
}

TEST_F(UsersTest, ends_a_role_from_groups_that_no_token_confirms) {
    const User jo = verified("jo", Role::admin);
    const User kim = verified("kim");
    ASSERT_TRUE(users::update_user(*database, kim.id, {.role = Role::admin}));
    const auto admins_after = [&](uint64_t days, const LoginPolicy& rules = {}) {
        EXPECT_TRUE(end_unconfirmed_roles(*database, rules, now_ms() + days * 86'400'000));
        return *users::count_active_admins(*database);
    };
    EXPECT_EQ(jo.role_source, users::RoleSource::login);
    EXPECT_EQ(admins_after(29), 2);
    EXPECT_EQ(admins_after(31, {.group_role_days = 0}), 2);
    EXPECT_EQ(admins_after(31), 1);
    EXPECT_EQ(verified("jo", Role::admin).role, Role::admin);
}

TEST_F(UsersTest, keeps_the_imported_name_and_finds_that_of_the_login_too) {
    imported("若宮 葵", "aoi@x");
    ASSERT_TRUE(
        log_in({.subject = "a", .name = "Aoi Wakamiya", .email = "aoi@x", .email_verified = true}));
    verified("kota");
    imported("青葉 光太", "kota@x");
    EXPECT_EQ(found("若宮"), Names{"若宮 葵"});
    EXPECT_EQ(found("wakamiya"), Names{"若宮 葵"});
    EXPECT_EQ(verified("kota").name, "青葉 光太");
}

TEST_F(UsersTest, leaves_a_conflict_to_two_administrators_while_a_limit_is_set) {
    const User aoi = verified("aoi", Role::admin);
    const User genki = verified("genki", Role::admin);
    const User leaver = *users::update_user(*database, verified("jo").id, {.active = false});
    const User added = *log_in({.subject = "2", .email = "jo@x", .email_verified = true});
    EXPECT_EQ(*find_unreachable_imports(*database), (std::set{leaver.id, added.id}));
    ASSERT_TRUE(store::write_metadata(*database, store::APPROVAL_LIMIT_KEY, "100"));
    const std::string id =
        *approve_user_proposal(*database, aoi, list_user_proposals(*database)->at(0).id);
    EXPECT_EQ(approve_user_proposal(*database, aoi, id).error().code, SELF_APPROVAL);
    ASSERT_TRUE(approve_user_proposal(*database, genki, id));
    EXPECT_EQ(users::merged_accounts(*database, added.id)->at(0).id, leaver.id);
}

TEST_F(UsersTest, rejects_a_second_master_key) {
    custody::LocalSigner other{Hash::from(Bytes(Hash::SIZE, 1)), {.chain_id = 1337}, clock};
    EXPECT_TRUE(users::check_master_key(*database, signer));
    EXPECT_EQ(users::check_master_key(*database, other).error().code, MASTER_KEY_MISMATCH);
    EXPECT_TRUE(users::check_master_key(*database, signer));
}

TEST_F(UsersTest, limits_login_to_domains_and_to_provisioned_users) {
    const auto admits = [&](const std::string& email, bool is_verified, const LoginPolicy& rules) {
        const auto user =
            log_in({.subject = email, .email = email, .email_verified = is_verified}, rules);
        EXPECT_TRUE(user || user.error().code == LOGIN_NOT_ALLOWED ||
                    user.error().code == EMAIL_NOT_VERIFIED);
        return user.has_value();
    };
    EXPECT_TRUE(admits("a@other", true, {}));
    EXPECT_FALSE(admits("a@other", true, {.domains = {"x"}})) << "the account exists already";
    EXPECT_FALSE(admits("b@x.other", true, {.domains = {"x"}}));
    EXPECT_FALSE(admits("c@x", false, {.domains = {"x"}}));
    EXPECT_TRUE(admits("d@X", true, {.domains = {"x"}}));
    EXPECT_TRUE(log_in({.subject = "d@X"}, {.domains = {"x"}})) << "an access token has no address";
    EXPECT_FALSE(admits("e@x", true, {.provisioned_only = true}));
    imported("E", "e@x");
    EXPECT_FALSE(admits("e@x", false, {.provisioned_only = true}));
    EXPECT_TRUE(admits("e@x", true, {.provisioned_only = true}));
    EXPECT_EQ(number("SELECT count(*) FROM people"), 3);
}

TEST_F(UsersTest, trusts_only_the_proven_addresses_of_an_earlier_release) {
    uint8_t count = 0;
    const auto store = [&](const std::string& id, const std::string& issuer,
                           const std::string& email) {
        Address address;
        address.bytes.fill(++count);
        ASSERT_TRUE(
            database->run("INSERT INTO people(id, issuer, subject, name, email, role, active, "
                          "address, sealed_key, nonce, created_ms) "
                          "VALUES ($1, $2, $1, $1, $3, 'user', 1, $4, '', 0, 0)",
                          {id, issuer, email, to_hex0x(address)}));
    };
    store("listed", users::IMPORT_ISSUER, "Listed@x ");
    store("proven", "provider", "Proven@x");
    store("typed", "provider", "newcomer@x");
    ASSERT_TRUE(database->run(
        "INSERT INTO proven_emails VALUES ('Proven@x', 'proven'), ('own@x', 'typed')"));
    ASSERT_TRUE(users::prepare_tables(*database));
    EXPECT_EQ(payee("proven@x"), "proven");
    EXPECT_EQ(payee("newcomer@x"), "USER_NOT_FOUND");
    EXPECT_EQ(payee("own@x"), "typed");
    EXPECT_EQ(found("prov"), Names{"proven"});
    EXPECT_EQ(log_in({.subject = "l", .email = "listed@x", .email_verified = true})->id, "listed");
}

TEST_F(UsersTest, finds_every_inner_part_of_a_name_among_many_users) {
    std::vector<std::string> names;
    for (unsigned i = 0; i < 100; ++i) {
        names.push_back(fmt::format("z{:05}", i * 7'919 % 10'007));
        imported(names.back(), names.back() + "@x");
    }
    for (const std::string& name : names) {
        for (const std::string& part : {name.substr(4), name.substr(3), name.substr(2)}) {
            Names expected;
            for (const std::string& other : names) {
                if (other.contains(part)) {
                    expected.insert(other);
                }
            }
            EXPECT_EQ(found(part), expected) << part;
        }
    }
}

TEST_F(UsersTest, searches_names_as_users_type_them) {
    imported("若葉\u3000光太", "k1@example.com");
    imported("Élodie Érable", "elodie.erable@example.com");
    for (const char* typed : {"若葉光太", "若葉 光太", "光太", "葉", "Ｋ１"}) {
        EXPECT_EQ(found(typed), Names{"若葉\u3000光太"}) << typed;
    }
    for (const char* typed : {"élodie", "ERABLE Elo", "erable@", "rab"}) {
        EXPECT_EQ(found(typed), Names{"Élodie Érable"}) << typed;
    }
    EXPECT_EQ(found("example.com").size(), 2u);
    imported("Kota Aoba", "k1@example.com");
    EXPECT_EQ(found("若葉"), Names{});
    EXPECT_EQ(found("aoba"), Names{"Kota Aoba"});
    EXPECT_EQ(users::list_users(*database, {.after = "x"}).error().code, INVALID_REQUEST);
}

TEST_F(UsersTest, imports_in_batches_and_lists_every_user_once) {
    std::vector<Employee> staff;
    for (int i = 0; i < 260; ++i) {
        staff.push_back({fmt::format("Sam Smith {}", i % 7), fmt::format("sam.{}@x", i)});
    }
    staff.push_back({"Sam Smith 0", "SAM.259@x"});
    staff.push_back({"No address", "x"});
    EXPECT_FALSE(import_employees(*database, signer, staff));
    EXPECT_EQ(found(""), Names{});
    staff.pop_back();
    EXPECT_EQ(
        std::ranges::count(*import_employees(*database, signer, staff), ImportResult::created),
        260);
    staff[1].name = "Sue Smith";
    const auto again = *import_employees(*database, signer, staff);
    EXPECT_EQ(again[1], ImportResult::updated);
    EXPECT_EQ(std::ranges::count(again, ImportResult::unchanged), 260);
    for (const char* typed : {"", "s", "mith"}) {
        EXPECT_EQ(found(typed).size(), 260u) << typed;
    }
}

TEST_F(UsersTest, applies_the_lines_of_one_batch_in_their_order) {
    imported("Old", "old@x");
    const std::vector<Employee> staff{{"Kota Aoba", "kota@x", " Sales ", "あおば"},
                                      {"Old", "old@x", "Lab"},
                                      {"Kota Aoba", "KOTA@x", "Lab"},
                                      {"Kota Aoba", "kota@x"},
                                      {"Emi", "emi@x", "Sales"}};
    using enum ImportResult;
    EXPECT_EQ(*import_employees(*database, signer, staff),
              (std::vector{created, updated, updated, unchanged, created}));
    EXPECT_EQ(users::find_payee(*database, "kota@x")->user.department, "Lab");
    EXPECT_EQ(users::find_payee(*database, "emi@x")->user.department, "Sales");
    EXPECT_EQ(found("あお"), Names{"Kota Aoba"});
}

TEST_F(UsersTest, merges_a_proven_duplicate_at_once) {
    const User admin = verified("admin", Role::admin);
    ASSERT_TRUE(log_in({.subject = "jo", .email = "jo@x"}));
    const User listed = imported("Jo", "jo@x");
    const User own = verified("jo");
    const std::string token = *users::create_token(*database, own, "t", {"pay"});
    EXPECT_EQ(payee("jo@x"), "AMBIGUOUS_EMAIL");
    for (int i = 0; i < 2; ++i) {
        EXPECT_EQ(request_merge(*database, admin, {own.id, listed.id})->proposal_id, "");
    }
    EXPECT_EQ(number("SELECT count(*) FROM deeds WHERE deed LIKE 'merged%'"), 1);
    EXPECT_EQ(payee("jo@x"), listed.id);
    EXPECT_EQ(verified("jo").id, listed.id);
    EXPECT_FALSE(*users::find_token(*database, token));
    EXPECT_EQ(found("jo", true).size(), 1u);
    EXPECT_EQ(users::merged_accounts(*database, listed.id)->at(0).id, own.id);
    EXPECT_FALSE(users::update_user(*database, own.id, {.active = true}));
    EXPECT_EQ(request_merge(*database, admin, {listed.id, own.id}).error().code, MERGE_NOT_ALLOWED);
    EXPECT_NE(log_in({.subject = "2", .email = "jo@x", .email_verified = true})->id, listed.id);
}

TEST_F(UsersTest, needs_a_second_administrator_for_any_other_merge) {
    const User aoi = verified("aoi", Role::admin);
    const User genki = verified("genki", Role::admin);
    const User jo = verified("jo");
    const User old = imported("Jo", "old@x");
    EXPECT_EQ(request_merge(*database, aoi, {genki.id, aoi.id}).error().code, MERGE_NOT_ALLOWED);
    const std::string takeover = request_merge(*database, aoi, {jo.id, aoi.id})->proposal_id;
    EXPECT_EQ(request_merge(*database, aoi, {jo.id, aoi.id})->proposal_id, takeover);
    EXPECT_EQ(approve_user_proposal(*database, aoi, takeover).error().code, SELF_APPROVAL);
    EXPECT_EQ(payee("jo@x"), jo.id);
    ASSERT_TRUE(withdraw_user_proposal(*database, genki, takeover));
    EXPECT_EQ(approve_user_proposal(*database, genki, takeover).error().code, PROPOSAL_NOT_FOUND);

    const User latest = verified("latest");
    for (const MergeRequest& merge : {MergeRequest{old.id, jo.id}, {jo.id, latest.id}}) {
        ASSERT_TRUE(approve_user_proposal(*database, genki,
                                          request_merge(*database, aoi, merge)->proposal_id));
    }
    EXPECT_EQ(payee("old@x"), latest.id);
    EXPECT_EQ(users::merged_accounts(*database, latest.id)->size(), 2u);
    EXPECT_TRUE(list_user_proposals(*database)->empty());
}

TEST_F(UsersTest, needs_a_second_administrator_to_add_one_while_a_limit_is_set) {
    const User aoi = verified("aoi", Role::admin);
    const User genki = verified("genki");
    const User puppet = verified("puppet");
    const auto change = [&](const User& user, const users::UserUpdate& update) {
        return request_user_update(*database, aoi, user.id, update)->proposal_id;
    };
    EXPECT_EQ(change(genki, {.role = Role::admin}), "");
    ASSERT_TRUE(store::write_metadata(*database, store::APPROVAL_LIMIT_KEY, "100"));
    EXPECT_NE(change(puppet, {.role = Role::admin}), "");
    EXPECT_EQ(change(puppet, {.role = Role::admin, .active = false}), "");
    const std::string id = change(puppet, {.active = true});
    EXPECT_EQ(*users::count_active_admins(*database), 2);
    EXPECT_EQ(approve_user_proposal(*database, aoi, id).error().code, SELF_APPROVAL);
    ASSERT_TRUE(users::update_user(*database, aoi.id, {.role = Role::user}));
    EXPECT_EQ(approve_user_proposal(*database, genki, id).error().code, PERMISSION_DENIED);
    ASSERT_TRUE(users::update_user(*database, aoi.id, {.role = Role::admin}));
    ASSERT_TRUE(approve_user_proposal(*database, genki, id));
    EXPECT_EQ(*users::count_active_admins(*database), 3);
}

TEST_F(UsersTest, expires_new_tokens_but_not_those_of_earlier_releases) {
    const User jo = verified("jo");
    const std::string token = *users::create_token(*database, jo, "t", {"read"});
    const users::Token listed = users::list_tokens(*database, jo)->at(0);
    EXPECT_EQ(listed.expires_ms - listed.created_ms, uint64_t{90} * 86'400'000);
    EXPECT_TRUE(*users::find_token(*database, token));
    ASSERT_TRUE(database->run("UPDATE tokens SET expires_ms = created_ms"));
    EXPECT_FALSE(*users::find_token(*database, token));
    ASSERT_TRUE(database->run("UPDATE tokens SET expires_ms = 0"));
    EXPECT_TRUE(*users::find_token(*database, token));
    EXPECT_FALSE(users::create_token(*database, jo, std::string(201, 'x'), {"read"}));
    for (int i = 1; i < 100; ++i) {
        ASSERT_TRUE(users::create_token(*database, jo, std::to_string(i), {"read"}));
    }
    EXPECT_EQ(users::create_token(*database, jo, "more", {"read"}).error().code, TOO_MANY_TOKENS);
}

TEST_F(UsersTest, migrates_the_employee_numbers_and_roles_of_provisioned_users) {
    database = *sql::open_database(":memory:");
    const auto first_new =
        std::ranges::find(store::migrations(), "480-access", &store::Migration::name);
    ASSERT_TRUE(store::apply_schema(*database, {store::migrations().begin(), first_new}));
    ASSERT_TRUE(database->run(R"(
        INSERT INTO people(id, issuer, subject, name, email, role, active, address, sealed_key,
                           nonce, created_ms)
        VALUES ('jo', 'provider', 'jo', 'Jo', 'jo@x', 'admin', 1, '0x01', '', 0, 0))"));
    ASSERT_TRUE(database->run(R"(
        INSERT INTO scim_users(id, name_key, external_id, document, created_ms, modified_ms, person,
                               active, group_role)
        VALUES ('jo', 'jo', '', $1, 0, 0, 'jo', 1, 'admin'))",
                              {R"({"urn:ietf:params:scim:schemas:extension:enterprise:2.0:User":
                                  {"employeeNumber":"17"}})"}));
    ASSERT_TRUE(users::prepare_tables(*database));
    EXPECT_EQ(number("SELECT count(*) FROM people WHERE employee_number = '17'"), 1);
    EXPECT_EQ((*users::find_user(*database, "jo"))->role_source, users::RoleSource::scim);
}

TEST_F(UsersTest, records_a_leaver_until_the_account_is_enabled_or_merged) {
    const User jo = verified("jo");
    for (const bool active : {false, false, true}) {
        ASSERT_TRUE(users::update_user(*database, jo.id, {.active = active}));
        EXPECT_EQ(number("SELECT count(*) FROM leavers"), active ? 0 : 1);
    }
    const User duplicate =
        users::update_user(*database, verified("kim").id, {.active = false}).value();
    ASSERT_TRUE(apply_merge(*database, {.duplicate = duplicate, .kept = jo}));
    EXPECT_EQ(number("SELECT count(*) FROM leavers"), 0);
}

class Logins : public payments::PaymentsTest {};

TEST_F(Logins, matches_imported_users_only_by_verified_email) {
    const auto import = [&](const std::string& email) {
        return register_user(*database, signer,
                             {.issuer = users::IMPORT_ISSUER,
                              .subject = email,
                              .name = "As listed",
                              .email = email})
            ->id;
    };
    const auto log_in = [&](const std::string& subject, const std::string& email, bool verified) {
        return register_user(*database, signer,
                             {.issuer = "provider",
                              .subject = subject,
                              .name = "As known",
                              .email = email,
                              .email_verified = verified})
            ->id;
    };
    const std::string listed_first = import("jo@example.com");
    EXPECT_EQ(log_in("jo", "jo@example.com", true), listed_first);
    EXPECT_EQ(import("jo@example.com"), listed_first);
    EXPECT_EQ((*users::find_user(*database, listed_first))->name, "As listed");

    const std::string listed_later = log_in("kim", "kim@example.com", true);
    EXPECT_EQ(import("kim@example.com"), listed_later);

    const std::string impostor = log_in("x", "lee@example.com", false);
    EXPECT_NE(import("lee@example.com"), impostor) << "an unverified address proves nothing";
    log_in("kim", "kim.new@example.com", false);
    EXPECT_EQ(import("kim@example.com"), listed_later) << "an unverified address replaces none";
    EXPECT_NE(import("kim.new@example.com"), listed_later) << "the new address is not verified";
}

TEST_F(Logins, takes_the_role_from_the_identity_provider) {
    const users::UserProfile access_token{.issuer = "provider", .subject = "jo"};
    EXPECT_EQ(sync_provider_user(*database, signer, access_token).error().code,
              ACCOUNT_NOT_REGISTERED);
    const auto jo = sync_provider_user(
        *database, signer,
        {.issuer = "provider", .subject = "jo", .name = "Jo", .role = Role::admin});
    EXPECT_EQ(users::update_user(*database, jo->id, {.role = Role::user}).error().code,
              LAST_ADMINISTRATOR);
    ASSERT_TRUE(sync_provider_user(*database, signer, access_token));
    EXPECT_EQ((*users::find_user(*database, jo->id))->role, Role::admin)
        << "the token has no groups";
    EXPECT_EQ((*users::find_user(*database, jo->id))->name, "Jo");
}

}  // namespace
}  // namespace otento::accounts
