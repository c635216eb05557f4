// Tests the three decisions about access as tables: whose account, which role, and how many coins.
#include <wallet/accounts/account_match.hpp>
#include <wallet/accounts/role_rules.hpp>
#include <wallet/approvals/approval_limit.hpp>

#include <gtest/gtest.h>

namespace otento::accounts {
namespace {

TEST(AccessRules, matches_a_person_by_the_strongest_evidence) {
    using enum Comparison;
    using enum Match;
    struct Case {
        const char* story;
        Evidence evidence;
        Match expected;
    };
    const Case cases[] = {
        {"a known login with a new address", {.identity = same, .has_login = true}, same_person},
        {"a rehire with a new login and address",
         {.identity = different, .employee_number = same, .owner_left = true, .has_login = true},
         same_person},
        {"a successor with another number",
         {.employee_number = different,
          .same_address = true,
          .same_record = true,
          .owner_left = true,
          .has_value = true},
         other_person},
        {"a leaver's number with another name",
         {.employee_number = same, .name = different, .owner_left = true, .has_value = true},
         conflict},
        {"a rehire with a new number",
         {.employee_number = different,
          .provider_id = same,
          .same_record = true,
          .owner_left = true,
          .has_login = true},
         conflict},
        {"a corrected number after the first login",
         {.employee_number = different, .same_record = true, .has_login = true},
         same_person},
        {"another number before the first login",
         {.employee_number = different, .same_record = true, .has_value = true},
         conflict},
        {"nothing in common", {.has_login = true}, other_person},
        {"only a leaver's nickname",
         {.provider_id = same, .owner_left = true, .has_value = true},
         conflict},
        {"only the nickname of an unused account",
         {.provider_id = same, .owner_left = true},
         other_person},
        {"the first login to an imported account",
         {.same_address = true, .has_value = true},
         same_person},
        {"another login with the same address",
         {.identity = different, .same_address = true, .has_login = true},
         conflict},
        {"a leaver's address",
         {.same_address = true, .owner_left = true, .has_login = true},
         conflict},
        {"the address of an unused account",
         {.same_address = true, .owner_left = true},
         same_person},
        {"that address with another name",
         {.name = different, .same_address = true, .owner_left = true},
         other_person},
        {"an unchanged record is activated",
         {.provider_id = same,
          .name = same,
          .same_record = true,
          .owner_left = true,
          .has_login = true},
         same_person},
        {"the same, but no login guards the coins",
         {.provider_id = same,
          .name = same,
          .same_record = true,
          .owner_left = true,
          .has_value = true},
         conflict},
        {"a record is activated with another ID",
         {.provider_id = different, .same_record = true, .owner_left = true, .has_login = true},
         conflict},
        {"a record is activated with another name",
         {.name = different, .same_record = true, .owner_left = true, .has_login = true},
         conflict},
        {"an employee marries",
         {.provider_id = different, .name = different, .same_record = true, .has_value = true},
         same_person},
    };
    for (const Case& one : cases) {
        EXPECT_EQ(match_person(one.evidence), one.expected) << one.story;
    }
}

TEST(AccessRules, gives_and_ends_a_role_with_its_group) {
    using enum Role;
    using enum users::RoleSource;
    struct Case {
        RoleGrant current;
        GroupChange change;
        RoleGrant expected;
    };
    const Case cases[] = {
        {{user, wallet}, {login, user, admin}, {admin, login}},
        {{admin, login}, {login, admin, user}, {user, wallet}},
        {{admin, login}, {scim, admin, auditor}, {auditor, scim}},
        {{admin, login}, {scim, user, admin}, {admin, scim}},
        {{admin, scim}, {login, user, admin}, {admin, scim}},
        {{user, wallet}, {login, admin, admin}, {user, wallet}},
        {{user, wallet}, {scim, admin, auditor}, {user, wallet}},
        {{admin, wallet}, {login, auditor, user}, {admin, wallet}},
        {{admin, first_admins}, {login, user, auditor}, {admin, first_admins}},
        {{auditor, wallet}, {scim, admin, user}, {user, wallet}},
    };
    for (const Case& one : cases) {
        EXPECT_EQ(apply_group_change(one.current, one.change), one.expected) << &one - cases;
    }
}

TEST(AccessRules, recognizes_a_group_by_its_id_or_its_first_name) {
    const std::string id = "5f0c2a1e-7b3d-4c86-9e14-2d6a8b90c7f3";
    EXPECT_TRUE(names_group(id, {"a", "b", id}));
    EXPECT_FALSE(names_group(id, {id, id, "other"}));
    EXPECT_TRUE(names_group("/Admins", {"admins", "admins", ""}));
    EXPECT_FALSE(names_group("admins", {"admins", "chess club", ""}));
    EXPECT_FALSE(names_group("admins", {"former admins", "admins", ""}));
    EXPECT_FALSE(names_group("admins", {"admins", "chess club", "admins"}));
    EXPECT_TRUE(names_group("00g1", {"admins", "chess club", "00g1"}));
    EXPECT_FALSE(names_group("", {"", "", ""}));
}

TEST(AccessRules, clears_a_change_of_supply_up_to_the_rest_of_the_limit) {
    const approvals::LimitUsage usage{.limit = uint256(100), .used = uint256(70)};
    EXPECT_EQ(approvals::clear_supply_change(approvals::LimitUsage{}, uint256(1'000)),
              approvals::Clearance::free);
    EXPECT_EQ(approvals::clear_supply_change(usage, uint256(30)), approvals::Clearance::counted);
    EXPECT_EQ(approvals::clear_supply_change(usage, uint256(31)), approvals::Clearance::proposal);
    EXPECT_EQ(
        approvals::clear_supply_change({.limit = uint256(10), .used = uint256(70)}, uint256(1)),
        approvals::Clearance::proposal);
    EXPECT_TRUE(approvals::check_covered(uint256(5), uint256(5)));
    EXPECT_EQ(approvals::check_covered(uint256(5), uint256(6)).error().code, PROPOSAL_GROWN);
}

}  // namespace
}  // namespace otento::accounts
