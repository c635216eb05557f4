#include <tools/proof/report.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/base/utc_time.hpp>

#include <fmt/core.h>

namespace otento::proof {
namespace {

std::string report_row(std::string_view label, std::string_view value) {
    return fmt::format("  {:<12} {}\n", label, value);
}

std::string_view outcome_text(const TransactionFacts& tx) {
    if (tx.is_private) {
        return "not proven: the transaction is private";
    }
    if (!tx.success) {
        return "not proven: receipts before the Byzantium fork have no status";
    }
    return *tx.success ? "succeeded" : "FAILED, so it transferred nothing";
}

std::string describe_subject(const TransactionFacts& tx) {
    std::string out = report_row("transaction", to_hex0x(tx.hash)) +
                      report_row("status", outcome_text(tx)) +
                      report_row("from", tx.from ? to_hex0x(*tx.from) : "unknown") +
                      report_row("to", tx.to ? to_hex0x(*tx.to) : "a new contract") +
                      report_row("value", tx.value.to_decimal() + " wei");
    for (const TokenTransfer& transfer : tx.transfers) {
        out += report_row(
            "transfer",
            fmt::format("{} base units of the token {} from {} to {}", transfer.amount.to_decimal(),
                        to_hex0x(transfer.token), to_hex0x(transfer.from), to_hex0x(transfer.to)));
    }
    return out;
}

std::string describe_subject(const AccountFacts& account) {
    if (!account.token) {
        return report_row("account", to_hex0x(account.address)) +
               report_row("balance", account.balance.to_decimal() + " wei") +
               report_row("nonce", std::to_string(account.nonce));
    }
    return report_row("token", to_hex0x(account.address)) +
           report_row("holder", to_hex0x(account.token->holder)) +
           report_row(
               "balance",
               fmt::format("{} base units, if this contract keeps its balances in the "
                           "mapping at slot {}",
                           account.token->balance.to_decimal(), account.token->mapping_slot));
}

void write_subject(jsonrpc::Writer& out, const TransactionFacts& tx) {
    out.key("transaction").begin_object();
    out.key("hash").data(tx.hash);
    out.key("index").number(tx.index);
    out.key("success");
    tx.success ? out.boolean(*tx.success) : out.null();
    out.key("from");
    tx.from ? out.data(*tx.from) : out.null();
    out.key("to");
    tx.to ? out.data(*tx.to) : out.null();
    out.key("value").string(tx.value.to_decimal());
    out.key("transfers").begin_array();
    for (const TokenTransfer& transfer : tx.transfers) {
        out.begin_object();
        out.key("token").data(transfer.token);
        out.key("from").data(transfer.from);
        out.key("to").data(transfer.to);
        out.key("amount").string(transfer.amount.to_decimal());
        out.end_object();
    }
    out.end_array().end_object();
}

void write_subject(jsonrpc::Writer& out, const AccountFacts& account) {
    out.key("account").begin_object();
    out.key("address").data(account.address);
    out.key("balance").string(account.balance.to_decimal());
    out.key("nonce").number(account.nonce);
    if (account.token) {
        out.key("token").begin_object();
        out.key("holder").data(account.token->holder);
        out.key("mappingSlot").number(account.token->mapping_slot);
        out.key("balance").string(account.token->balance.to_decimal());
        out.end_object();
    }
    out.end_object();
}

}  // namespace

std::string describe_attestation(const Attestation& attestation) {
    const tlog::Checkpoint& checkpoint = attestation.checkpoint;
    std::string out =
        report_row("log", printable(checkpoint.origin)) +
        report_row("checkpoint", fmt::format("{} blocks, root {}", checkpoint.tree.size,
                                             to_base64(checkpoint.tree.root)));
    for (const NamedCosigner& cosigner : attestation.cosigners) {
        const std::string_view name = cosigner.name;
        out += report_row(
            cosigner.is_member ? "member" : "witness",
            fmt::format("{} cosigned at {}",
                        printable(cosigner.is_member ? name.substr(name.rfind('/') + 1) : name),
                        utc_time_text(cosigner.time_s)));
    }
    if (!attestation.witnessed) {
        out +=
            "Warning: the policy requires no outside witness, so the operator could have signed a "
            "second history.\n";
    }
    if (!attestation.time_s) {
        out += "Warning: the policy requires no cosignature, so the checkpoint's age is unknown.\n";
    }
    return out;
}

void write_attestation(jsonrpc::Writer& out, const Attestation& attestation) {
    out.begin_object();
    out.key("origin").string(attestation.checkpoint.origin);
    out.key("size").number(attestation.checkpoint.tree.size);
    out.key("root").string(to_base64(attestation.checkpoint.tree.root));
    out.key("time");
    attestation.time_s ? out.number(*attestation.time_s) : out.null();
    out.key("witnessed").boolean(attestation.witnessed);
    out.key("cosigners").begin_array();
    for (const NamedCosigner& cosigner : attestation.cosigners) {
        out.begin_object();
        out.key("name").string(cosigner.name);
        out.key("time").number(cosigner.time_s);
        out.key("member").boolean(cosigner.is_member);
        out.end_object();
    }
    out.end_array().end_object();
}

std::string describe_proof(const VerifiedProof& proof) {
    const Facts& facts = proof.facts;
    return "The proof is valid.\n" +
           std::visit([](const auto& subject) { return describe_subject(subject); },
                      facts.subject) +
           report_row("block",
                      fmt::format("{} {}, created at {}", facts.block_number,
                                  to_hex0x(facts.block_hash), utc_time_text(facts.block_time_s))) +
           describe_attestation(proof.attestation);
}

std::string proof_json(const VerifiedProof& proof) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("block").begin_object();
    out.key("number").number(proof.facts.block_number);
    out.key("hash").data(proof.facts.block_hash);
    out.key("time").number(proof.facts.block_time_s);
    out.end_object();
    std::visit([&out](const auto& subject) { write_subject(out, subject); }, proof.facts.subject);
    out.key("checkpoint");
    write_attestation(out, proof.attestation);
    return out.end_object().take();
}

}  // namespace otento::proof
