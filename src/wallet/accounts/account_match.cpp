#include <wallet/accounts/account_match.hpp>

namespace otento::accounts {

Comparison compare_known(std::string_view a, std::string_view b) noexcept {
    return a.empty() || b.empty() ? Comparison::unknown
           : a == b               ? Comparison::same
                                  : Comparison::different;
}

Match match_person(const Evidence& evidence) noexcept {
    using enum Comparison;
    using enum Match;
    const bool is_used = evidence.has_login || evidence.has_value;
    if (evidence.identity == same) {
        return same_person;
    }
    if (evidence.employee_number == same) {
        // Some companies reuse numbers, or give several people a placeholder.
        return evidence.owner_left && evidence.name == different && is_used ? conflict
                                                                            : same_person;
    }
    if (evidence.employee_number == different && evidence.owner_left) {
        // Other companies give a returning employee a new number.
        return evidence.provider_id == same && is_used ? conflict : other_person;
    }
    if (!evidence.same_address && !evidence.same_record) {
        // Entra ID's default provider ID is the mail nickname, which a successor can have too.
        return evidence.provider_id == same && evidence.owner_left && is_used ? conflict
                                                                              : other_person;
    }
    if (!is_used) {
        // A successor gets their own key, which a database restore then gives them again.
        return evidence.owner_left && evidence.name == different ? other_person : same_person;
    }
    if (evidence.identity == different) {
        return conflict;
    }
    if (!evidence.owner_left) {
        // An account with a login stays with that identity, whatever HR corrects.
        return evidence.employee_number == different && !evidence.has_login ? conflict
                                                                            : same_person;
    }
    // An address can pass to a successor. An unchanged record may reopen the account only because
    // the next login must still have the owner's identity.
    const bool is_unchanged = evidence.provider_id != different && evidence.name != different;
    return evidence.same_record && is_unchanged && evidence.has_login ? same_person : conflict;
}

}  // namespace otento::accounts
