// The handler that compares the wallet's balances with the ledger for auditors.
#include <wallet/endpoints/handlers.hpp>

#include <common/base/hex.hpp>
#include <wallet/payments/reconciliation.hpp>

#include <thread>

namespace otento::endpoints {
namespace {

struct AuditSelection : Input {
    std::string after = page_cursor();
    std::optional<uint64_t> limit = number(
        "limit", "The most accounts to return. Without 'limit' and 'after', the response has all",
        1, payments::AUDIT_ACCOUNTS_MAX);
};

struct ComparedAccount : payments::Account {};
void describe(Output& out, const ComparedAccount& account) {
    out.type("Account").field("owner", account.owner).field("address", account.address);
    out.field("counted", account.computed, "The balance as computed from contract events");
    out.field("ledger", account.on_chain, "The balance as read from the chain");
}

struct Audit : payments::Reconciliation {
    payments::IndexStatus index{};
    std::vector<payments::Account> mismatches{};
};
void describe(Output& out, const Audit& audit) {
    const auto compared = api::views_of<ComparedAccount, payments::Account>;
    out.type("Audit").field("agrees",
                            audit.matches() && audit.mismatches.empty() && !audit.index.behind,
                            "True if everything matches, and the wallet is not behind the chain");
    out.field("supply", audit.supply).field("counted", audit.computed).field("block", audit.block);
    out.field("behind", audit.index.behind).field("blocksBehind", audit.index.blocks_behind());
    out.field("next", audit.next).field("accounts", compared(audit.accounts));
    out.field("ownerless", compared(audit.ownerless), "Addresses that hold coins and have no user");
    out.field("mismatches", compared(audit.mismatches),
              "What the continuous check has found on any page");
}

/// Returns the index's status. It first waits for an index that is about to catch up, as it is just
/// after a start, so that the audit does not report that moment as a disagreement.
payments::IndexStatus settled_status(const api::Context& context) {
    constexpr uint64_t NEARLY_CURRENT_BLOCKS = 16;
    constexpr uint64_t WAIT_MS = 5'000;
    constexpr std::chrono::milliseconds POLL{10};
    for (const uint64_t deadline_ms = store::now_ms() + WAIT_MS;;) {
        payments::IndexStatus index = context.outbox.status();
        if (!index.behind || !index.problem.empty() ||
            index.blocks_behind() > NEARLY_CURRENT_BLOCKS || store::now_ms() >= deadline_ms) {
            return index;
        }
        std::this_thread::sleep_for(POLL);
    }
}

Outcome<Audit> get_balance_audit(Request& request, const AuditSelection& in) {
    api::Context& context = request.context;
    const auto after = fixed_from_hex<20>(in.after);
    if (!after && !in.after.empty()) {
        return fail(INVALID_REQUEST, msg::address_cursor_invalid());
    }
    const payments::IndexStatus index = settled_status(context);
    // A program that does not page expects every account in one response.
    const payments::AuditPage page{.after = after ? to_hex0x(*after) : "",
                                   .limit = static_cast<int64_t>(in.limit.value_or(
                                       after ? payments::AUDIT_ACCOUNTS_MAX : INT32_MAX)),
                                   .at_latest_block = index.behind};
    TRY(payments::Reconciliation report, context.with_node([&](coin::NodeClient& node) {
        return payments::reconcile(request.database, node, context.coin, page);
    }));
    return Audit{std::move(report), index,
                 context.balance_check.with([](const auto& check) { return check.mismatches; })};
}

}  // namespace

void add_balance_audit_routes(api::Routes& routes) {
    routes.get("/api/audit", Access::auditor, "audit", get_balance_audit,
               "Reconcile balances computed from events with the chain", {.reads_ledger = true});
}

}  // namespace otento::endpoints
