// Implements the methods of tamper-evident history: checkpoints, their proofs and proof files.
#include <common/base/overloaded.hpp>
#include <common/tlog/lines.hpp>
#include <ledger/attestor/attestor.hpp>
#include <server/rpc/errors.hpp>
#include <server/rpc/method.hpp>

namespace otento::rpc {
namespace {

using attestor::Problem;

const ErrorCode* code_of_problem(Problem problem) {
    switch (problem) {
        case Problem::beyond_head:
            return &error_codes::BEYOND_HEAD;
        case Problem::tree_not_ready:
            return &error_codes::TREE_NOT_READY;
        case Problem::cosigning_refused:
            return &error_codes::COSIGNING_REFUSED;
        case Problem::origin_mismatch:
            return &error_codes::ORIGIN_MISMATCH;
        case Problem::checkpoint_mismatch:
            return &error_codes::CHECKPOINT_MISMATCH;
        case Problem::not_set_up:
            return &error_codes::ATTESTATION_NOT_SET_UP;
        case Problem::not_attested_yet:
            return &error_codes::NOT_ATTESTED_YET;
        case Problem::transaction_not_found:
            return &error_codes::TRANSACTION_NOT_FOUND;
        case Problem::proof_too_large:
            return &error_codes::PROOF_TOO_LARGE;
        case Problem::invalid_request:
            break;
    }
    return nullptr;
}

/// Converts the failure of an attestor's result to a JSON-RPC error.
template <typename T>
Result<T, Error> attested(Result<T, attestor::Failure> result) {
    if (result) {
        return *std::move(result);
    }
    const auto of_rejection = [](const attestor::Rejection& rejection) {
        const ErrorCode* const code = code_of_problem(rejection.problem);
        return code != nullptr ? coded_error(*code, rejection.text)
                               : Error{.code = jsonrpc::INVALID_PARAMS, .message = rejection.text};
    };
    const auto of_fault = [](const chain::ReadFault& fault) { return not_available(fault); };
    return Err(std::visit(Overloaded{of_rejection, of_fault}, result.error()));
}

Result<attestor::Attestor*, Error> attestor_of(const Context& context) {
    attestor::Attestor* const found = context.backend.attestation();
    if (found == nullptr) {
        return Err(coded_error(error_codes::ATTESTATION_NOT_SET_UP,
                               "this server does not support attestation"));
    }
    return found;
}

Result<uint64_t, jsonrpc::Cause> decode_tree_size(jsonrpc::Value value) {
    return jsonrpc::decode_number64(value, "expected a tree size, which is a number of blocks");
}

void write_tree_path(Writer& out, const tlog::Path& path) {
    out.key("path").begin_array();
    for (const Hash& hash : path) {
        out.data(hash);
    }
    out.end_array();
}

Result<void, Error> otento_attestation(Context& context, const Params& params, Writer& out) {
    TRY(const auto requested, params.optional(0, jsonrpc::decode_text));
    TRY(const auto* const member, attestor_of(context));
    TRY(const std::string origin, attested(member->origin(requested)));
    out.begin_object().key("origin").string(origin);
    if (const auto key = member->verifier_key(origin)) {
        out.key("keyName").string(key->name);
        out.key("verifierKey").string(tlog::format_verifier_key(*key));
    } else {
        out.key("keyName").null().key("verifierKey").null();
    }
    out.member("treeSize", member->status(*context.view).tree_size).key("checkpoint");
    if (const auto published = member->published()) {
        out.begin_object().member("size", (*published)->checkpoint.tree.size);
        out.key("note").string((*published)->note).end_object();
    } else {
        out.null();
    }
    out.end_object();
    return {};
}

Result<void, Error> otento_checkpoint(Context& context, const Params& params, Writer& out) {
    TRY(const auto size, params.optional(0, decode_tree_size));
    TRY(const auto requested, params.optional(1, jsonrpc::decode_text));
    TRY(auto* const member, attestor_of(context));
    const chain::ChainView& view = *context.view;
    TRY(const auto cosigned,
        attested(member->cosign(view, size.value_or(view.head_number() + 1), requested)));
    const tlog::Checkpoint& checkpoint = cosigned.checkpoint;
    out.begin_object().key("origin").string(checkpoint.origin);
    out.member("size", checkpoint.tree.size).member("root", checkpoint.tree.root);
    out.key("checkpoint").string(tlog::format_checkpoint(checkpoint));
    out.key("cosignature").string(tlog::format_signature(cosigned.cosignature));
    out.key("verifierKey").string(tlog::format_verifier_key(cosigned.key)).end_object();
    return {};
}

Result<void, Error> otento_inclusion(Context& context, const Params& params, Writer& out) {
    TRY(const uint64_t number, params.required(0, jsonrpc::decode_height));
    TRY(const uint64_t size, params.required(1, decode_tree_size));
    TRY(auto* const member, attestor_of(context));
    TRY(const auto proven, attested(member->tree().prove_inclusion(*context.view, number, size)));
    TRY(const auto hash, available(context.view->hash_of(number)));
    out.begin_object().member("blockHash", hash.value_or(Hash{})).member("root", proven.root);
    write_tree_path(out, proven.path);
    out.end_object();
    return {};
}

Result<void, Error> otento_consistency(Context& context, const Params& params, Writer& out) {
    TRY(const uint64_t old_size, params.required(0, decode_tree_size));
    TRY(const uint64_t new_size, params.required(1, decode_tree_size));
    TRY(auto* const member, attestor_of(context));
    attestor::BlockTree& tree = member->tree();
    TRY(const auto proven, attested(tree.prove_consistency(*context.view, old_size, new_size)));
    TRY(const Hash old_root, attested(tree.root(*context.view, old_size)));
    out.begin_object().member("oldRoot", old_root).member("newRoot", proven.root);
    write_tree_path(out, proven.path);
    out.end_object();
    return {};
}

Result<void, Error> otento_publish_checkpoint(Context& context, const Params& params, Writer& out) {
    TRY(std::string note, params.required(0, jsonrpc::decode_text));
    TRY(auto* const member, attestor_of(context));
    TRY(const uint64_t size, attested(member->publish(*context.view, std::move(note))));
    out.begin_object().member("size", size).end_object();
    return {};
}

/// The parameter of otento_proof. Exactly one of `transaction` and `account` is set.
struct ProofRequest {
    std::optional<Hash> transaction;
    std::optional<Address> account;
    std::optional<Address> token;
    std::optional<uint64_t> mapping_slot;
    std::optional<uint64_t> block;
    bool evidence_only = false;
};

Result<void, jsonrpc::Cause> decode_proof_field(std::string_view name, jsonrpc::Value value,
                                                ProofRequest& request) {
    if (name == "transaction") {
        TRY(request.transaction, jsonrpc::decode_hash(value));
    } else if (name == "account") {
        TRY(request.account, jsonrpc::decode_address(value));
    } else if (name == "token") {
        TRY(request.token, jsonrpc::decode_address(value));
    } else if (name == "mappingSlot") {
        TRY(request.mapping_slot, jsonrpc::decode_number64(value, "expected a slot number"));
    } else if (name == "block") {
        TRY(request.block, jsonrpc::decode_height(value));
    } else if (name == "evidenceOnly") {
        TRY(request.evidence_only, jsonrpc::decode_bool(value));
    } else {
        return jsonrpc::cause(
            "unknown field; use transaction, account, token, mappingSlot, block or evidenceOnly");
    }
    return {};
}

Result<ProofRequest, jsonrpc::Cause> decode_proof_request(jsonrpc::Value value) {
    if (!value.is_object()) {
        return jsonrpc::cause("expected an object with the field transaction or account");
    }
    ProofRequest request;
    for (auto field = value.begin(); field != value.end(); ++field) {
        if ((*field).is_null()) {
            continue;
        }
        if (const auto decoded = decode_proof_field(field.key(), *field, request); !decoded) {
            return jsonrpc::cause(tlog::quoted_excerpt(field.key()) + ": " + decoded.error().text);
        }
    }
    if (request.transaction.has_value() == request.account.has_value()) {
        return jsonrpc::cause("give exactly one of the fields transaction and account");
    }
    if (request.transaction && (request.token || request.mapping_slot || request.block)) {
        return jsonrpc::cause("the fields token, mappingSlot and block apply only to an account");
    }
    if (request.token.has_value() != request.mapping_slot.has_value()) {
        return jsonrpc::cause("give the fields token and mappingSlot together");
    }
    if (request.mapping_slot.value_or(0) > attestor::MAPPING_SLOT_MAX) {
        return jsonrpc::cause("mappingSlot must be below 2^53");
    }
    return request;
}

/// Returns the evidence for a request. `checkpoint` is null if the request needs none.
Result<attestor::Evidence, attestor::Failure> find_evidence(
    const Backend& backend, const ProofRequest& request,
    const attestor::PublishedCheckpoint* checkpoint) {
    // The pool is read before the chain, so that a transaction that moves is found in one of them.
    const bool pooled = request.transaction && backend.pool_transaction(*request.transaction);
    const auto view = backend.view();
    const auto check = [&](uint64_t number) {
        return checkpoint != nullptr ? attestor::check_attested(*checkpoint, number)
                                     : Result<void, attestor::Failure>();
    };
    if (request.account) {
        const uint64_t number = request.block.value_or(
            checkpoint != nullptr ? checkpoint->checkpoint.tree.size - 1 : view->head_number());
        TRY_VOID(check(number));
        std::optional<attestor::TokenBalances> token;
        if (request.token) {
            token = {*request.token, request.mapping_slot.value_or(0)};
        }
        return attestor::balance_evidence(*view, number, *request.account, token);
    }
    TRY(const auto location, view->find_transaction(request.transaction.value_or(Hash{})));
    if (!location && pooled) {
        return attestor::reject(Problem::not_attested_yet,
                                "the transaction is not in a block yet: retry shortly");
    }
    if (!location) {
        return attestor::reject(Problem::transaction_not_found,
                                "no block of this node has a transaction with this hash");
    }
    TRY_VOID(check(location->number));
    return attestor::transaction_evidence(*view, *location);
}

Result<void, Error> otento_proof(Context& context, const Params& params, Writer& out) {
    TRY(const ProofRequest request, params.required(0, decode_proof_request));
    TRY(auto* const member, attestor_of(context));
    std::shared_ptr<const attestor::PublishedCheckpoint> checkpoint;
    if (!request.evidence_only) {
        TRY(checkpoint, attested(member->published()));
    }
    TRY(const auto evidence, attested(find_evidence(context.backend, request, checkpoint.get())));
    out.begin_object().member("blockNumber", evidence.number);
    out.member("blockHash", evidence.block_hash).key("evidence").string(evidence.json).key("proof");
    if (checkpoint) {
        // The request's view may be older than the checkpoint.
        TRY(const std::string file,
            attested(member->proof_file(*context.backend.view(), *checkpoint, evidence)));
        out.string(file);
    } else {
        out.null();
    }
    out.end_object();
    return {};
}

}  // namespace

void add_attestation_methods(std::vector<Method>& out) {
    const Method methods[] = {
        {.name = "otento_attestation",
         .reads = Reads::nothing,
         .signature = "[origin] -> origin, key and checkpoint",
         .summary = "Returns the origin of the chain's transparency log, this member's verifier "
                    "key and the newest published checkpoint.",
         .sync = otento_attestation,
         .slow = true},
        {.name = "otento_checkpoint",
         .reads = Reads::nothing,
         .signature = "[size], [origin] -> checkpoint with cosignature",
         .summary =
             "Returns the checkpoint of this node's first blocks, or of all its blocks, with "
             "this member's cosignature.",
         .sync = otento_checkpoint,
         .slow = true},
        {.name = "otento_inclusion",
         .reads = Reads::nothing,
         .signature = "number, size -> inclusion proof",
         .summary = "Proves that a block's hash is in the block tree of the given size (RFC 6962).",
         .sync = otento_inclusion,
         .slow = true},
        {.name = "otento_consistency",
         .reads = Reads::nothing,
         .signature = "oldSize, newSize -> consistency proof",
         .summary = "Proves that the block tree of the new size extends that of the old size (RFC "
                    "6962).",
         .sync = otento_consistency,
         .slow = true},
        {.name = "otento_publishCheckpoint",
         .reads = Reads::nothing,
         .signature = "note -> size of the newest checkpoint",
         .summary = "Gives this node a signed checkpoint of its chain, which it uses for proofs "
                    "until it stops or receives a newer one.",
         .sync = otento_publish_checkpoint,
         .slow = true,
         .changes_cluster = true},
        {.name = "otento_proof",
         .reads = Reads::chain,
         .signature = "request -> evidence and proof file",
         .summary = "Returns a proof file that links a transaction or a balance to the newest "
                    "published checkpoint.",
         .sync = otento_proof,
         .slow = true},
    };
    out.insert(out.end(), std::begin(methods), std::end(methods));
}

}  // namespace otento::rpc
