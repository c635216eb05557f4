// The program itself, its subcommands, and what does the work of those of geth that are not here.
#include <ledger/config/command_line.hpp>

namespace otento::config {
namespace {

constexpr cli::Command COMMANDS[] = {
    {"", "--datadir DIR [flags]", "", "Runs a node, or what the subcommand says."},
    {"init", "--datadir DIR", "GENESIS.json", "Make block 0 and keep the genesis document"},
    {"genesis", "[--chainid N] [--fund ADDRESS,…]", "",
     "Print a genesis document for a new ledger, for 'init' or --genesis", false},
    {"import", "--datadir DIR", "FILE…",
     "Take in blocks of 'geth export' files, each executed; '-' reads standard input"},
    {"export", "--datadir DIR", "FILE [FIRST LAST]",
     "Write blocks as 'geth export' does; a range is appended, .gz is compressed"},
    {"audit", "--datadir DIR", "[FILE…]",
     "Check the numbers, parents, bodies and seals of the blocks in a data directory or in files"},
    {"account new", "--datadir DIR", "", "Make the key of an account in the keystore folder"},
    {"account list", "--datadir DIR", "", "List the accounts whose keys are there"},
    {"account import", "--datadir DIR", "KEYFILE", "Take in a private key, written in hex"},
    {"account update", "--datadir DIR", "ADDRESS", "Give a key another password"},
    {"enode", "--datadir DIR | --nodekey FILE", "",
     "Print by which URL others know a node: --advertise, --port and --raftport stand in it"},
    {"attach", "", "[ENDPOINT]",
     "Open a JavaScript console on a running node: HOST:PORT, a URL, its socket or its data "
     "directory"},
    {"status", "", "[ENDPOINT]",
     "Say who a running node is, whether it is ready, and who the members are: by HOST:PORT, a "
     "URL, its socket or its data directory"},
    {"permission", "", "[ENDPOINT]",
     "Say who may do what on a ledger that decides it, and what waits for approval: by HOST:PORT, "
     "a "
     "URL, a node's socket or its data directory"},
    {"follow", "--from URL --datadir DIR", "",
     "Copy a running GoQuorum network, every block checked and executed"},
    {"cutover", "--from URL --datadir DIR", "", "End following, with a checklist"},
    {"recover", "--datadir DIR", "",
     "Go on with what one survivor has, where most voters are lost for good"},
    {"archive", "--from URL,… --to DIR|s3://BUCKET/PREFIX", "",
     "Copy blocks out of running nodes as they come, so that the ledger outlives them"},
    {"archive head", "", "PLACE", "Say up to which block an archive goes; nothing, if it is empty"},
    {"archive verify", "", "PLACE", "Prove an archive whole, or say what is wrong and where"},
    {"restore", "--from PLACE --datadir DIR", "",
     "Make a data directory of an archive, every block executed"},
    {"devnet", "--dir DIR --node HOST:P2PPORT:RAFTPORT…", "",
     "Write keys, genesis and member list of a cluster for development", false},
    {"statetest", "", "PATH…", "Judge Ethereum state and block tests", false},
    {"bench evm", "", "[FILE…]", "Time EVM programs of the evm-bench format, or one in hex", false},
    {"bench block", "--blocks FILE.json | --kind native|erc20|mixed", "",
     "Time whole blocks: decode, recover, execute, root, receipts, persist", false},
    {"bench calibrate", "", "", "Tell how fast this machine is", false},
    {"version", "", "", "Print this version, and that of GoQuorum whose flags are understood"},
    {"help", "", "[SUBCOMMAND]", "Print what --help prints"},

    {.name = "account",
     .arguments = "SUBCOMMAND",
     .refusal = "needs to know what to do: account new, account list, account import or account "
                "update"},
    {.name = "bench",
     .arguments = "SUBCOMMAND",
     .takes_program_flags = false,
     .refusal = "needs to know what to time: bench evm, bench block or bench calibrate"},
    {.name = "console",
     .refusal = "not supported; start the node, then run 'otento attach' beside it"},
    {.name = "js",
     .refusal = "not supported; run 'otento attach --preload FILE' on a running node"},
    {.name = "wallet",
     .refusal = "not supported; presale wallets are not read, 'otento account import' takes a key"},
    {.name = "dumpconfig", .refusal = "not supported; --config reads the file that geth dumps"},
    {.name = "dumpgenesis",
     .refusal = "not supported; the genesis document is geth/genesis.json in the data directory"},
    {.name = "dump",
     .refusal = "not supported; a running node answers eth_getBalance, eth_getCode and "
                "eth_getProof"},
    {.name = "removedb",
     .refusal = "not supported; take a new data directory, the node joins the cluster anew"},
    {.name = "copydb", .refusal = "not supported; copy the data directory of the stopped node"},
    {.name = "monitor", .refusal = "not supported; a running node serves /metrics for Prometheus"},
    {.name = "license", .refusal = "not supported; the licence is Apache-2.0"},
};

constexpr cli::Program PROGRAM{
    .name = "otento",
    .commands = COMMANDS,
    .remarks =
        "'otento SUBCOMMAND --help' lists the flags of a subcommand, and these are the node's. "
        "Flags of GoQuorum and geth that are not among them are accepted with a line that "
        "says what they mean here, or refused with the reason."};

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
