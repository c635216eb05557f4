#include <wallet/payroll/payroll_recovery.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <wallet/coin/abi.hpp>
#include <wallet/payments/contract_calls.hpp>

#include <fmt/format.h>

#include <unordered_map>

namespace otento::payroll {
namespace {

using payments::Kind;
using users::TREASURY_ID;
using users::User;

constexpr size_t CALL_SELECTOR_BYTES = 4;
/// The index of the amount among the arguments of mint(to, value, ref).
constexpr size_t MINT_AMOUNT_WORD = 1;

}  // namespace

PaymentRequest payroll_request(const std::string& batch_id, const std::string& user_id,
                               uint64_t attempt) {
    return {.kind = Kind::mint,
            .users = {user_id},
            .idempotency_key = fmt::format("payroll {} {}#{}", batch_id, user_id, attempt),
            .shared_by_admins = true};
}

Outcome<void> add_lost_payments(sql::Database& database, const std::string& batch_id,
                                std::span<PayrollResult> results) {
    TRY(const auto any_lost, database.run("SELECT 1 FROM lost_transactions LIMIT 1"));
    std::unordered_map<std::string_view, PayrollResult*> due;
    for (PayrollResult& result : results) {
        if (!any_lost.empty() && result.is_due()) {
            due.emplace(result.user_id, &result);
        }
    }
    if (due.empty()) {
        return {};
    }
    TRY(const Coin deployed, store::read_coin(database));
    TRY(const auto treasury, users::find_user(database, TREASURY_ID));
    TRY(const auto accounts, database.run("SELECT id, address, merged_into FROM people"));
    const User sender = treasury.value_or(User{});
    std::vector<payments::ContractCall> calls;
    std::vector<PayrollResult*> owners;
    for (const sql::Row& account : accounts) {
        const auto owner =
            due.find(account.text(account.text("merged_into").empty() ? "id" : "merged_into"));
        if (owner != due.end()) {
            const Address address = account.address("address");
            const PaymentRequest request = payroll_request(batch_id, account.text("id"), 1);
            calls.push_back({sender.address, payments::encode_contract_call(
                                                 deployed, sender, request, {address}, "")});
            owners.push_back(owner->second);
        }
    }
    TRY(const auto found, payments::find_lost_transactions(database, calls));
    for (size_t i = 0; i < found.size(); ++i) {
        if (const std::optional<payments::LostTransaction>& lost = found[i]) {
            const BytesView arguments = BytesView(lost->call.data).subspan(CALL_SELECTOR_BYTES);
            PayrollResult& result = *owners[i];
            result.state = PayrollResult::State::done;
            result.paid =
                result.paid + coin::word_at(arguments, MINT_AMOUNT_WORD).value_or(uint256{});
            result.is_recovered = true;
            result.failure = {};
            result.transaction = to_hex0x(crypto::keccak256(lost->raw));
        }
    }
    return {};
}

}  // namespace otento::payroll
