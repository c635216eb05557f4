#include <ledger/state/overlay_view.hpp>

#include <algorithm>

namespace otento::state {

void OverlayView::apply(const StateDiff& diff) {
    for (const auto& [address, change] : diff.accounts) {
        Changed& changed = accounts_[address];
        if (change.deleted || change.storage_cleared) {
            changed.hides_slots = true;
            changed.slots.clear();
        }
        if (change.deleted) {
            changed.account.reset();
            continue;
        }
        changed.account.emplace();
        changed.account->nonce = change.nonce;
        changed.account->balance = change.balance;
        changed.account->code_hash = change.code_hash;
        if (change.code) {
            codes_[change.code_hash] = change.code;
        }
        for (const auto& [key, value] : change.storage) {
            changed.slots.insert_or_assign(key, value);
        }
    }
}

const OverlayView::Changed* OverlayView::find(const Address& address) const {
    const auto found = accounts_.find(address);
    return found == accounts_.end() ? nullptr : &found->second;
}

std::optional<Account> OverlayView::account(const Address& address) const {
    const Changed* const changed = find(address);
    return changed != nullptr ? changed->account : base_.account(address);
}

Hash OverlayView::storage(const Address& address, const Hash& key) const {
    const Changed* const changed = find(address);
    if (changed != nullptr) {
        const auto slot = changed->slots.find(key);
        if (slot != changed->slots.end()) {
            return slot->second;
        }
        if (changed->hides_slots) {
            return {};
        }
    }
    return base_.storage(address, key);
}

std::shared_ptr<const Bytes> OverlayView::code(const Hash& code_hash) const {
    const auto found = codes_.find(code_hash);
    return found == codes_.end() ? base_.code(code_hash) : found->second;
}

bool OverlayView::has_storage(const Address& address) const {
    const Changed* const changed = find(address);
    if (changed == nullptr) {
        return base_.has_storage(address);
    }
    const bool has_new = std::ranges::any_of(
        changed->slots, [](const auto& slot) { return !slot.second.is_zero(); });
    return has_new || (!changed->hides_slots && base_.has_storage(address));
}

}  // namespace otento::state
