// The handler that compares the wallet's balances with the ledger for auditors.
#include <wallet/api/routes.hpp>

#include <common/base/hex.hpp>
#include <wallet/money/amount.hpp>
#include <wallet/payments/reconciliation.hpp>

#include <fmt/format.h>

#include <charconv>
#include <thread>

namespace otento::api {
namespace {

Outcome<payments::AuditPage> read_audit_page(const Request& request) {
    payments::AuditPage out;
    // A program that does not page expects every account in one response.
    if (request.value("after").empty() && request.value("limit").empty()) {
        out.limit = INT32_MAX;
    }
    if (const std::string after = request.value("after"); !after.empty()) {
        const auto address = fixed_from_hex<20>(after);
        if (!address) {
            return fail(INVALID_REQUEST, msg::address_cursor_invalid());
        }
        out.after = to_hex0x(*address);
    }
    if (const std::string limit = request.value("limit"); !limit.empty()) {
        const char* const end = limit.data() + limit.size();
        const auto [stop, error] = std::from_chars(limit.data(), end, out.limit);
        if (stop != end || error != std::errc() || out.limit < 1 ||
            out.limit > payments::AUDIT_ACCOUNTS_MAX) {
            return fail(INVALID_REQUEST, fmt::format("the field 'limit' must be a number from 1 to {}",
                                            payments::AUDIT_ACCOUNTS_MAX));
        }
    }
    return out;
}

void write_accounts(jsonrpc::Writer& out, const std::vector<payments::Account>& accounts,
                    unsigned decimals) {
    out.begin_array();
    for (const payments::Account& account : accounts) {
        out.begin_object();
        out.key("owner").string(account.owner);
        out.key("address").data(account.address);
        out.key("counted").string(money::format_amount(account.computed, decimals));
        out.key("ledger").string(money::format_amount(account.on_chain, decimals));
        out.end_object();
    }
    out.end_array();
}

/// Returns the index's status. It first waits for an index that is about to catch up, as it is just
/// after a start, so that the audit does not report that moment as a disagreement.
payments::IndexStatus settled_status(const Context& context) {
    constexpr uint64_t NEARLY_CURRENT_BLOCKS = 16;
    constexpr uint64_t WAIT_MS = 5'000;
    constexpr std::chrono::milliseconds POLL{10};
    for (const uint64_t deadline_ms = payments::now_ms() + WAIT_MS;;) {
        payments::IndexStatus index = context.outbox.status();
        if (!index.behind || !index.problem.empty() ||
            index.blocks_behind() > NEARLY_CURRENT_BLOCKS || payments::now_ms() >= deadline_ms) {
            return index;
        }
        std::this_thread::sleep_for(POLL);
    }
}

HandlerResult get_balance_audit(Request& request) {
    Context& context = request.context;
    TRY(payments::AuditPage page, read_audit_page(request));
    const payments::IndexStatus index = settled_status(context);
    page.at_latest_block = index.behind;
    TRY(const payments::Reconciliation report, context.with_node([&](coin::NodeClient& node) {
        return payments::reconcile(request.database, node, context.coin, page);
    }));
    const auto mismatches =
        context.balance_check.with([](const BalanceCheck& check) { return check.mismatches; });
    const unsigned decimals = context.coin.decimals;
    jsonrpc::Writer out;
    out.begin_object();
    out.key("agrees").boolean(report.matches() && mismatches.empty() && !index.behind);
    out.key("supply").string(money::format_amount(report.supply, decimals));
    out.key("counted").string(money::format_amount(report.computed, decimals));
    out.key("block").number(report.block);
    out.key("behind").boolean(index.behind);
    out.key("blocksBehind").number(index.blocks_behind());
    out.key("next").string(report.next);
    write_accounts(out.key("accounts"), report.accounts, decimals);
    write_accounts(out.key("ownerless"), report.ownerless, decimals);
    write_accounts(out.key("mismatches"), mismatches, decimals);
    return json(out.end_object().take());
}

}  // namespace

void add_balance_audit_routes(std::vector<Route>& out) {
    out.push_back(
        {.method = "GET",
         .path = "/api/audit",
         .access = Access::auditor,
         .description = "Reconcile balances computed from events with the chain",
         .fields = {{"after", "For paging: the field 'next' of the previous page", false},
                    {"limit",
                     "The most accounts to return, up to 500. Without 'limit' and 'after', the "
                     "response has all accounts",
                     false}},
         .response_description =
             "The coin's total supply, and a page of accounts with each balance as computed from "
             "contract events (field 'counted') and as read from the chain (field 'ledger'). The "
             "field 'ownerless' lists addresses that hold coins and have no user, and 'mismatches' "
             "lists differences that the continuous check has found on any page. The field "
             "'agrees' is true if everything matches, both lists are empty, and the wallet is not "
             "behind the chain (field 'behind').",
         .handler = get_balance_audit});
}

}  // namespace otento::api
