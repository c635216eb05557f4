// The handlers that return proofs of payments and balances, which users check offline.
#include <common/base/hex.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/payments/proofs.hpp>

#include <fmt/format.h>

namespace otento::api {
namespace {

constexpr std::string_view PROOF_RESPONSE =
    "A c2sp.org/tlog-proof file, which otento verify and otento-verifier.html check against the "
    "ledger's policy.";

net::HttpResponse proof_download(std::string proof, std::string_view name) {
    net::HttpResponse out = json(std::move(proof));
    out.content_type = "text/plain; charset=utf-8";
    out.headers.emplace_back("Content-Disposition",
                             fmt::format("attachment; filename=\"{}.tlog-proof\"", name));
    return out;
}

HandlerResult get_proof_availability(Request& request) {
    const auto available =
        request.context.with_node([](coin::NodeClient& node) { return node.has_checkpoint(); });
    if (!available) {
        return fail(CHAIN_UNAVAILABLE, available.error());
    }
    jsonrpc::Writer out;
    return json(out.begin_object().key("available").boolean(*available).end_object().take());
}

HandlerResult get_transaction_proof(Request& request) {
    const auto hash = fixed_from_hex<32>(request.value("hash"));
    if (!hash) {
        return fail(INVALID_REQUEST, msg::hash_invalid());
    }
    TRY(std::string proof, request.context.with_node([&](coin::NodeClient& node) {
        return payments::prove_transaction(request.database, node, request.caller(), *hash);
    }));
    return proof_download(std::move(proof), "transaction-" + to_hex0x(*hash).substr(2, 8));
}

HandlerResult get_balance_proof(Request& request) {
    TRY(std::string proof, request.context.with_node([&](coin::NodeClient& node) {
        return payments::prove_balance(node, request.context.coin.contract, request.caller());
    }));
    return proof_download(std::move(proof), "balance");
}

}  // namespace

void add_proof_routes(std::vector<Route>& out) {
    out.push_back({.method = "GET",
                   .path = "/api/proofs",
                   .access = Access::user,
                   .description = "Ask whether the ledger offers proofs",
                   .response_description =
                       "The field 'available' is true if the node has a signed checkpoint.",
                   .handler = get_proof_availability});
    out.push_back({.method = "GET",
                   .path = "/api/proofs/transaction",
                   .access = Access::user,
                   .description = "Download the proof of a payment that you may see",
                   .fields = {{"hash", "The field 'transaction' of a history or feed entry"}},
                   .response_description = PROOF_RESPONSE,
                   .handler = get_transaction_proof,
                   .content_type = "text/plain"});
    out.push_back({.method = "GET",
                   .path = "/api/proofs/balance",
                   .access = Access::user,
                   .description = "Download the proof of your balance at the newest attested block",
                   .response_description = PROOF_RESPONSE,
                   .handler = get_balance_proof,
                   .content_type = "text/plain"});
}

}  // namespace otento::api
