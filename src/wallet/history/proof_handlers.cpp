// The handlers that return proofs of payments and balances, which users check offline.
#include <wallet/history/handlers.hpp>

#include <common/base/hex.hpp>
#include <wallet/history/proofs.hpp>

namespace otento::history {
namespace {

struct ProofOffer {
    bool available = false;
};
void describe(api::Output& out, const ProofOffer& offer) {
    out.type("ProofOffer").field("available", offer.available, "True if a checkpoint is signed");
}

Outcome<ProofOffer> get_proof_offer(Request& request) {
    TRY(const bool available,
        with_code(CHAIN_UNAVAILABLE, request.context.with_node([](coin::NodeClient& node) {
            return node.has_checkpoint();
        })));
    return ProofOffer{available};
}

struct ProvenTransaction : api::Input {
    std::string hash = required("hash", "The field 'transaction' of a history or feed entry");
};

Outcome<net::HttpResponse> get_transaction_proof(Request& request, const ProvenTransaction& in) {
    const auto hash = fixed_from_hex<32>(in.hash);
    if (!hash) {
        return fail(INVALID_REQUEST, msg::hash_invalid());
    }
    TRY(std::string proof, request.context.with_node([&](coin::NodeClient& node) {
        return prove_transaction(request.database, node, request.caller(), *hash);
    }));
    return api::download(std::move(proof), "text/plain",
                         "transaction-" + to_hex(*hash).substr(0, 8) + ".tlog-proof");
}

Outcome<net::HttpResponse> get_balance_proof(Request& request) {
    TRY(std::string proof, request.context.with_node([&](coin::NodeClient& node) {
        return prove_balance(node, request.context.coin.contract, request.caller());
    }));
    return api::download(std::move(proof), "text/plain", "balance.tlog-proof");
}

}  // namespace

void add_proof_routes(api::Routes& routes) {
    constexpr api::RouteOptions PROOF_FILE{
        .details = "otento verify and otento-verifier.html check this c2sp.org/tlog-proof file.",
        .reads_ledger = true,
        .content_type = "text/plain"};
    routes.get("/api/proofs", Access::user, "proofOffer", get_proof_offer,
               "Ask whether the ledger offers proofs", {.reads_ledger = true});
    routes.get("/api/proofs/transaction", Access::user, "transactionProof", get_transaction_proof,
               "Download the proof of a payment that you may see", PROOF_FILE);
    routes.get("/api/proofs/balance", Access::user, "balanceProof", get_balance_proof,
               "Download the proof of your balance at the newest attested block", PROOF_FILE);
}

}  // namespace otento::history
