// Flags of the subcommands that publish checkpoints, and that check histories and proofs.
#include <ledger/config/flags.hpp>

namespace otento::config {
namespace {

/// Parses the HOST:PORT of --attest.metrics.
cli::Wrong set_metrics_address(AttestOptions& options, std::string_view value) {
    const size_t colon = value.rfind(':');
    if (colon == std::string_view::npos || colon == 0 ||
        cli::assign(options.metrics_port, value.substr(colon + 1)) || options.metrics_port == 0) {
        return "must be HOST:PORT, such as 127.0.0.1:8502";
    }
    const auto name = cli::clean_value(cli::ValueKind::host, value.substr(0, colon));
    if (!name) {
        return name.error();
    }
    options.metrics_host = name->text;
    return std::nullopt;
}

/// Returns `value`, changed to reject an empty path, which would switch a check off unnoticed.
cli::Value not_empty(cli::Value value) {
    value.store = [store = std::move(value.store)](std::string_view text) {
        return text.find_first_not_of(' ') == std::string_view::npos
                   ? cli::Wrong("must not be empty; check whether a shell variable is unset")
                   : store(text);
    };
    return value;
}

/// Appends rows to a flag table.
struct AttestFlagTable {
    std::vector<cli::Flag>& out;

    void operator()(std::vector<std::string_view> commands, std::string_view name, cli::Value value,
                    std::string_view help) const {
        out.push_back({.names = {name},
                       .value = std::move(value),
                       .help = help,
                       .commands = std::move(commands)});
    }
};

void add_publisher_flags(const AttestFlagTable& add, ToolOptions& tool) {
    using enum cli::ValueKind;
    AttestOptions& o = tool.attest;
    add({"archive"}, "attest", {path, o.publisher_policy},
        "Publish checkpoints that satisfy this policy file. Needs --log-key");
    add({"archive", "attest policy"}, "log-key", {path, o.log_key},
        "File with the log's private key, as 'otento attest key' creates it");
    add({"archive"}, "attest.interval",
        {milliseconds, o.interval_ms, [](uint32_t ms) { return ms >= 50 && ms <= 3'600'000; },
         "must be from 50 ms to one hour"},
        "Time between checkpoints. An idle chain's checkpoint is cosigned again after six "
        "intervals");
    add({"archive"}, "attest.timeout",
        {milliseconds, o.timeout_ms, [](uint32_t ms) { return ms >= 50 && ms <= 600'000; },
         "must be from 50 ms to ten minutes"},
        "Time that a member or witness has to cosign a checkpoint");
    add({"archive"}, "attest.metrics",
        {text, [&o](std::string_view value) { return set_metrics_address(o, value); }},
        "HOST:PORT at which the publisher serves Prometheus metrics at /metrics");
    add({"archive"}, "attest.deliver", {toggle, o.deliver},
        "Give the archive's newest checkpoint to the nodes in --from, so that they serve proofs. "
        "Needs no log key (default: true with --attest)");

    add({"attest key"}, "from", {text, tool.from},
        "Node that reports the log's domain and genesis hash: a URL, HOST:PORT or an IPC socket");
    add({"attest key"}, "log-key", {path, o.log_key}, "New file for the log's private key");
    add({"attest key"}, "generation",
        {number, o.generation,
         [](const std::optional<uint64_t>& value) { return value < 1'000'000'000; },
         "must be below 1000000000"},
        "Last part of the log's origin. Raise it after a restore that discarded attested blocks "
        "(default: the node's, which starts at 0)");
    add({"attest policy"}, "from", {text, tool.from},
        "Comma-separated members, a majority of which must cosign. Omit it if members are "
        "replaced automatically");
    add({"attest policy"}, "witness", each(text, o.witnesses),
        "An outside witness as 'VERIFIER-KEY URL'. Repeat the flag, or separate several with "
        "commas");
    add({"attest policy"}, "witness-quorum", {number, o.witness_quorum},
        "Number of outside witnesses that must cosign (default: a majority)");
}

void add_verifier_flags(const AttestFlagTable& add, ToolOptions& tool) {
    using enum cli::ValueKind;
    AttestOptions& o = tool.attest;
    const std::vector<std::string_view> checkers = {"archive verify", "restore", "follow", "audit"};
    add(checkers, "policy", not_empty({path, o.policy}),
        "Policy file with the keys that you trust. The command fails unless the blocks match a "
        "checkpoint that satisfies it");
    add(checkers, "checkpoint", {path, o.checkpoint},
        "File or archive with the checkpoint for --policy (default: that of the archive or node "
        "that is read; 'otento audit' needs this flag)");
    add(checkers, "since", not_empty(each(path, o.since)),
        "Checkpoint or proof file that you kept earlier. The blocks must contain its history. "
        "Repeat the flag for several files");
    add(checkers, "max-age", {seconds, o.max_age_s},
        "Maximum age of the checkpoint's cosignatures; 0 accepts any age (default: 1h)");
    add(checkers, "save-checkpoint", {path, o.save_to},
        "Write the verified checkpoint to this file, for a later --since");
    add({"restore"}, "discard-attested", {toggle, o.discard_attested},
        "With --policy, allow a restore to a block before the end of the published checkpoint");

    add({"proof"}, "from", {text, tool.from},
        "Node that supplies the proof: a URL, HOST:PORT or an IPC socket path");
    add({"proof"}, "tx", {word, o.transaction}, "Hash of the transaction whose receipt to prove");
    add({"proof"}, "account", {word, o.account}, "Address whose balance to prove");
    add({"proof"}, "token", {word, o.token},
        "Address of an ERC-20 contract. Proves the account's balance of that token");
    add({"proof"}, "mapping-slot", {number, o.mapping_slot},
        "Storage slot of the token contract's mapping of balances (default: 0, as in the wallet's "
        "coin)");
    add({"proof"}, "block", {number, o.block},
        "Block after which to prove the balance (default: the last attested block)");
    add({"proof"}, "checkpoint", {path, o.checkpoint},
        "File or archive with the checkpoint to use (default: the node's)");
    add({"proof"}, "wait-timeout", {milliseconds, tool.wait_timeout_ms},
        "How long to wait for a checkpoint that covers the block");

    add({"verify"}, "FILE", {path, o.proof_file}, "The proof file");
    add({"verify"}, "policy", {path, o.policy}, "Policy file with the keys that you trust");
    add({"verify"}, "max-age", {seconds, o.max_age_s},
        "Maximum age of the checkpoint's cosignatures (default: any age)");
    add({"verify"}, "json", {toggle, tool.json}, "Print the result as JSON on standard output");
}

}  // namespace

void add_attest_flags(std::vector<cli::Flag>& out, ToolOptions& tool) {
    add_publisher_flags({out}, tool);
    add_verifier_flags({out}, tool);
}

}  // namespace otento::config
