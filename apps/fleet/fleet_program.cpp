#include <apps/fleet/fleet_program.hpp>

#include <common/cli/read_arguments.hpp>

namespace otento::apps {
namespace {

using enum cli::ValueKind;

constexpr cli::Command COMMANDS[] = {
    {"", "COMMAND", "", "Keeps a ledger of several nodes running, with a balancer in front."},
    {"up", "", "[-- [NODE-FLAGS…]]",
     "Start the fleet, made anew where there is none, and return when every node serves"},
    {"down", "", "", "Stop it; its data stays, and 'up' goes on with it"},
    {"status", "", "", "Say who runs, who is in sync, and whom clients are sent to"},
    {"add", "", "[NAME]", "Start one more node; it joins by itself"},
    {"drain", "", "NODE",
     "Let a node go: out of the balancer, then out of the ledger; its folder stays"},
    {"replace", "", "NODE",
     "Start a new node, and let the old one and its folder go once that serves"},
    {"restart", "", "NODE", "End a node and start it again"},
    {"upgrade", "--binary FILE", "",
     "Give all nodes another program, one by one, the leader last; if a node fails with it, all "
     "return to the old one"},
    {"token", "", "",
     "Print an operator token, valid for one minute, for calls that change the cluster"},
    {"events", "", "", "Tell what was done, and why"},
    {"balance", "", "HOST:PORT…",
     "Run HAProxy in front of nodes on other machines: clients reach those in sync"},
    {"lambda", "", "",
     "Answer as a Lambda function: each event takes one step of keeping a fleet on AWS in step"},
    {"task", "", "[-- [NODE-FLAGS…]]",
     "Run one node as a task of ECS, and tell the fleet how it is: a container's entry point"},
    {"health", "", "DATADIR",
     "Exit with 0 if the node is ready and has fetched all old blocks: a container's health check"},
    {"host", "", "",
     "Keep the fleet in step in the foreground, for a service manager; 'up' starts one"},
};
constexpr cli::Program PROGRAM{.name = "otento-fleet", .commands = COMMANDS, .remarks = {}};

}  // namespace

const cli::Program& fleet_program() {
    return PROGRAM;
}

std::vector<cli::Flag> fleet_flags(FleetOptions& options) {
    return {
        {{"dir"}, {path, options.folder}, "Where data, logs and keys live"},
        {{"json"}, {toggle, options.json}, "Answers as JSON on standard output"},
        {.names = {"nodes"},
         .value = {number, options.nodes, [](uint32_t n) { return n >= 1 && n <= 9; },
                   "must be a number from 1 to 9"},
         .help = "How many nodes begin the ledger: three, if nobody says",
         .commands = {"up"}},
        {.names = {"binary"},
         .value = {path, options.binary},
         .help = "The program 'otento' that nodes run (default: the one beside this)",
         .commands = {"up", "upgrade"}},
        {.names = {"balancer"},
         .value = {text, options.balancer},
         .help = "HOST:PORT for clients; 'none' for no balancer",
         .commands = {"up", "balance"}},
        {.names = {"status-page", "page"},
         .value = {text, options.page},
         .help = "HOST:PORT of a page that shows the fleet; 'none' for no page",
         .commands = {"up"}},
        {.names = {"wallet"},
         .value = {toggle, options.wallet},
         .help =
             "With a company coin, a wallet in front, and a dozen invented people who have some",
         .commands = {"up"}},
        {.names = {"permissioned"},
         .value = {text, options.organisation},
         .help = "Enables on-chain permissions for this organisation. The first three accounts "
                 "are its network administrators",
         .commands = {"up"}},
        {.names = {"operator-token"},
         .value = {word, options.operator_token,
                   [](const std::string& who) {
                       return who == "browsers" || who == "remote" || who == "all";
                   },
                   "must be browsers, remote or all"},
         .help =
             "Who needs the operator's token to change the cluster: browsers; remote (also "
             "programs, on an address that is not on loopback); all (every client of the balancer)",
         .commands = {"up"}},
        {.names = {"timeout"},
         .value = {seconds, options.upgrade_timeout_s,
                   [](uint32_t s) { return s >= 1 && s <= 86'400; },
                   "must be from 1 second to 24 hours"},
         .help = "How long a node may be unready with the new program before the upgrade is rolled "
                 "back",
         .commands = {"upgrade"}},
        {.names = {"print"},
         .value = {toggle, options.print},
         .help = "Prints the settings for a HAProxy of yours instead",
         .commands = {"balance"}},
        {.names = {"wait"},
         .value = {toggle, options.wait},
         .help = "Returns when it is done and every node serves",
         .commands = {"add", "drain", "replace", "restart", "upgrade"}},
        {.names = {"watch"},
         .value = {toggle, options.watch},
         .help = "Shows it anew every second",
         .commands = {"status"}},
        {.names = {"drain-seconds"},
         .value = {number, options.drain_s, [](uint32_t s) { return s <= 3600; },
                   "must be 3600 or less"},
         .help = "How long clients keep what they have open at a node that leaves",
         .commands = {"up"}},
        {.names = {"fresh"},
         .value = {toggle, options.fresh},
         .help = "Deletes what the fleet has in its folder first",
         .commands = {"up"}},
        {.names = {"random-ports", "any-ports"},
         .value = {toggle, options.any_ports},
         .help = "Not the usual ports, so that other fleets can run beside it",
         .commands = {"up"}},
        {.names = {"raftblocktime"},
         .value = {milliseconds, options.block_time_ms},
         .help = "Shortest time between blocks, on the average",
         .commands = {"up"}},
    };
}

}  // namespace otento::apps
