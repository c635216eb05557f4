#include <ledger/permission/admission.hpp>

namespace otento::permission {
namespace {

/// Returns true if the transaction can transfer ether. That includes one with an EIP-7702
/// authorization, because the delegated code can spend the account's balance.
bool can_move_ether(const types::Transaction& tx) noexcept {
    return !tx.value.is_zero() || !tx.authorization_list.empty();
}

}  // namespace

bool may_submit(const types::Transaction& tx, uint8_t acts) noexcept {
    const auto has = [acts](Act act) { return (acts & static_cast<uint8_t>(act)) != 0; };
    return has(act_of(tx)) && (!can_move_ether(tx) || has(Act::transfer));
}

bool may_submit(const types::Transaction& tx, const Address& sender, Rights& rights,
                const state::StateView& before) {
    if (!rights.may(tx, sender, before)) {
        return false;
    }
    if (!can_move_ether(tx) || act_of(tx) == Act::transfer) {
        return true;
    }
    types::Transaction plain_transfer;
    plain_transfer.to = sender;
    return rights.may(plain_transfer, sender, before);
}

}  // namespace otento::permission
