// The subcommands of `otento`, and geth's unsupported subcommands with the alternative for each.
#include <ledger/config/command_line.hpp>

namespace otento::config {
namespace {

constexpr cli::Command COMMANDS[] = {
    {"", "--datadir DIR [flags]", "", "Runs an Otento node, or one of the subcommands."},
    {"init", "--datadir DIR", "GENESIS.json",
     "Initialise a data directory: create block 0 from a genesis file and store that file"},
    {"genesis", "[--chainid N] [--fund ADDRESS,…]", "",
     "Print a genesis file for a new chain, for use with 'init' or --genesis", false},
    {"import", "--datadir DIR", "FILE…",
     "Import and execute blocks from files written by 'geth export'; '-' reads standard input"},
    {"export", "--datadir DIR", "FILE [FIRST LAST]",
     "Export blocks in the format of 'geth export'. A range of blocks is appended to FILE, and a "
     "FILE ending in .gz is compressed"},
    {"audit", "--datadir DIR", "[FILE…]",
     "Verify the numbers, parent hashes, bodies and seals of the blocks in a data directory or in "
     "exported files"},
    {"account new", "--datadir DIR", "",
     "Create an account and store its key in the keystore. It prints 'Address: {HEX}', as GoQuorum "
     "did before 2.6"},
    {"account list", "--datadir DIR", "", "List the accounts in the keystore"},
    {"account import", "--datadir DIR", "KEYFILE",
     "Import a private key, given in hex in KEYFILE, into the keystore"},
    {"account update", "--datadir DIR", "ADDRESS",
     "Change the password of an account in the keystore"},
    {"enode", "--datadir DIR | --nodekey FILE", "",
     "Print a node's enode URL, built from its key, --advertise, --port and --raftport"},
    {"attach", "", "[ENDPOINT]",
     "Open a JavaScript console on a running node. ENDPOINT is HOST:PORT, a URL, an IPC socket or "
     "a data directory"},
    {"status", "", "[ENDPOINT]",
     "Show a running node's identity, its readiness and the cluster's members. ENDPOINT is "
     "HOST:PORT, a URL, an IPC socket or a data directory"},
    {"permission", "", "[ENDPOINT]",
     "Show the permissions on a permissioned chain and the change that awaits approval. ENDPOINT "
     "is HOST:PORT, a URL, an IPC socket or a data directory"},
    {"fork status", "", "[ENDPOINT]", "Show a running cluster's rules and its scheduled fork"},
    {"fork schedule", "--fork NAME --at TIME | --at-block N | --now", "[ENDPOINT]",
     "Show what a fork, or the switch from GoQuorum's rules, will change, and with --confirm "
     "schedule it for the whole cluster"},
    {"fork cancel", "", "[ENDPOINT]", "Cancel the scheduled fork before it takes effect"},
    {"follow", "--from URL --datadir DIR", "",
     "Continuously copy the chain of a running GoQuorum network, verifying and executing every "
     "block"},
    {"cutover", "--from URL --datadir DIR", "",
     "Stop following a GoQuorum network and check that the data directory is ready to replace it"},
    {"recover", "--datadir DIR", "",
     "Restart a cluster from one surviving node's data after a majority of voters is permanently "
     "lost"},
    {"archive", "--from URL,… --to DIR|s3://BUCKET/PREFIX", "",
     "Continuously copy blocks from running nodes to an archive, from which the chain can be "
     "restored if all nodes are lost"},
    {"archive head", "", "LOCATION",
     "Print the last block in the archive at LOCATION, or nothing if the archive is empty"},
    {"archive verify", "", "LOCATION",
     "Verify that the archive at LOCATION is intact, and report where it is damaged"},
    {"restore", "--from LOCATION --datadir DIR", "",
     "Create a data directory from an archive's newest snapshot and the blocks after it"},
    {"attest key", "--from URL --log-key FILE", "",
     "Create the key with which 'otento archive --attest' signs checkpoints, and print its "
     "verifier key",
     false},
    {"attest policy", "--log-key FILE [--from URL,…] [--witness 'KEY URL']", "",
     "Print a policy file that names the log, its members and its outside witnesses", false},
    {"proof", "--from URL --tx HASH | --account ADDRESS", "",
     "Print a proof file that links a receipt or a balance to an attested checkpoint", false},
    {"verify", "--policy POLICY", "FILE",
     "Check a proof file against a policy, without any network access", false},
    {"devnet", "--dir DIR --node HOST:P2PPORT:RAFTPORT…", "",
     "Create the keys, genesis file and member list for a development cluster", false},
    {"statetest", "", "PATH…", "Run Ethereum state tests and blockchain tests", false},
    {"bench evm", "", "[FILE…]",
     "Benchmark EVM programs, given in the evm-bench format or as hex bytecode", false},
    {"bench block", "--blocks FILE.json | --kind native|erc20|mixed", "",
     "Benchmark each stage of block processing: decoding, sender recovery, execution, state root, "
     "receipts and storage",
     false},
    {"bench calibrate", "", "",
     "Measure the speed of this machine, to make benchmark results comparable", false},
    {"version", "", "", "Print Otento's version and the GoQuorum version whose flags it accepts"},
    {"help", "", "[SUBCOMMAND]", "Print the help for otento or for one subcommand"},

    {.name = "account",
     .arguments = "SUBCOMMAND",
     .rejection =
         "needs a subcommand: account new, account list, account import or account update"},
    {.name = "attest",
     .arguments = "SUBCOMMAND",
     .takes_program_flags = false,
     .rejection = "needs a subcommand: attest key or attest policy"},
    {.name = "bench",
     .arguments = "SUBCOMMAND",
     .takes_program_flags = false,
     .rejection = "needs a subcommand: bench evm, bench block or bench calibrate"},
    {.name = "fork",
     .arguments = "SUBCOMMAND",
     .rejection = "needs a subcommand: fork status, fork schedule or fork cancel"},
    {.name = "console",
     .rejection = "not supported; start the node, then run 'otento attach' in another terminal"},
    {.name = "js",
     .rejection = "not supported; run 'otento attach --preload FILE' on a running node"},
    {.name = "wallet",
     .rejection = "not supported; presale wallets cannot be read, but 'otento account import' "
                  "imports a private key"},
    {.name = "dumpconfig",
     .rejection = "not supported; --config can read a file written by 'geth dumpconfig'"},
    {.name = "dumpgenesis",
     .rejection = "not supported; the genesis file is geth/genesis.json in the data directory"},
    {.name = "dump",
     .rejection =
         "not supported; query a running node with eth_getBalance, eth_getCode or eth_getProof"},
    {.name = "removedb",
     .rejection =
         "not supported; use a new data directory and let the node join the cluster again"},
    {.name = "copydb", .rejection = "not supported; copy the data directory of the stopped node"},
    {.name = "monitor",
     .rejection = "not supported; a running node serves /metrics for Prometheus"},
    {.name = "license",
     .rejection = "this subcommand is not supported; Otento's licence is Apache-2.0"},
};

constexpr cli::Program PROGRAM{
    .name = "otento",
    .commands = COMMANDS,
    .remarks =
        "The flags below configure the node. 'otento SUBCOMMAND --help' lists the flags of a "
        "subcommand. Other GoQuorum and geth flags are either ignored with a notice or rejected "
        "with an explanation."};

}  // namespace

const cli::Program& program() noexcept {
    return PROGRAM;
}

const cli::Command* find_subcommand(std::string_view name) noexcept {
    for (const cli::Command& command : COMMANDS) {
        if (command.name == name) {
            return &command;
        }
    }
    return nullptr;
}

}  // namespace otento::config
