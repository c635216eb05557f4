#include <apps/fleet/fleet_program.hpp>

#include <common/cli/read_arguments.hpp>

namespace otento::apps {
namespace {

using enum cli::ValueKind;

constexpr cli::Command COMMANDS[] = {
    {"", "COMMAND", "", "Runs and supervises a cluster of Otento nodes behind a load balancer."},
    {"up", "", "[-- [NODE-FLAGS…]]",
     "Start the fleet, creating it if necessary, and wait until every node serves clients"},
    {"down", "", "", "Stop the fleet and keep its data; 'up' starts it again"},
    {"status", "", "", "Show each node's state, role, latest block and load balancer status"},
    {"add", "", "[NAME]", "Start an additional node, which joins the cluster automatically"},
    {"drain", "", "NODE",
     "Remove a node from the load balancer and then from the cluster; its data directory is kept"},
    {"replace", "", "NODE",
     "Start a new node; once it serves clients, remove the old node and delete its data directory"},
    {"restart", "", "NODE", "Stop a node and start it again"},
    {"upgrade", "--binary FILE", "",
     "Restart the nodes with another otento executable, one at a time and the leader last; roll "
     "back if a node fails with it"},
    {"token", "", "",
     "Print an operator token, valid for one minute, for calls that change the cluster"},
    {"events", "", "", "List the fleet's recent actions and their reasons"},
    {"balance", "", "HOST:PORT…",
     "Run HAProxy as a load balancer for nodes on other machines; it sends clients only to nodes "
     "that are in sync"},
    {"explain", "", "STACK",
     "Show the state of a CloudFormation stack on AWS, and what the operator should do next"},
    {"restore", "", "STACK",
     "Make the waiting tasks of a stack on AWS restore the archive, after all members are lost"},
    {"recover", "", "STACK",
     "Make a surviving task of a stack on AWS continue the ledger, after a majority is lost"},
    {"lambda", "", "",
     "Run as the Lambda function of a fleet on AWS; each event applies one reconciliation step"},
    {"task", "", "[-- [NODE-FLAGS…]]",
     "Run one node as an ECS task and publish its state to EventBridge; use as the container's "
     "entry point"},
    {"health", "", "DATADIR",
     "Exit with code 0 if the node is ready and has all old blocks, or holds a chain that the "
     "cluster needs; use as the container's health check"},
    {"host", "", "",
     "Run the host process, which supervises the nodes, in the foreground for a service manager; "
     "'up' starts it in the background"},
};
constexpr cli::Program PROGRAM{.name = "otento-fleet", .commands = COMMANDS, .remarks = {}};

/// Returns the value of --nodes. Help shows the effective default, because 0 means "not given".
cli::Value node_count(uint32_t& nodes) {
    cli::Value out{cli::ValueKind::number, nodes, [](uint32_t n) { return n >= 1 && n <= 9; },
                   "must be a number from 1 to 9"};
    out.initial = "3";
    return out;
}

}  // namespace

const cli::Program& fleet_program() {
    return PROGRAM;
}

std::vector<cli::Flag> fleet_flags(FleetOptions& options) {
    return {
        {{"dir"}, {path, options.folder}, "Directory for the fleet's data, logs and keys"},
        {{"json"}, {toggle, options.json}, "Print the result as JSON on standard output"},
        {.names = {"nodes"},
         .value = node_count(options.nodes),
         .help = "Number of nodes in a new fleet",
         .commands = {"up"}},
        {.names = {"binary"},
         .value = {path, options.binary},
         .help = "Path of the 'otento' program that the nodes run (default: the one next to "
                 "otento-fleet)",
         .commands = {"up", "upgrade"}},
        {.names = {"balancer"},
         .value = {text, options.balancer},
         .help = "HOST:PORT on which the load balancer accepts clients; 'none' disables it",
         .commands = {"up", "balance"}},
        {.names = {"tls-cert"},
         .value = {path, options.tls_certificate},
         .help = "Certificate (PEM) with which the load balancer serves HTTPS and WSS; it is "
                 "reloaded when the file changes. 'none' disables TLS",
         .commands = {"up", "balance"}},
        {.names = {"tls-key"},
         .value = {path, options.tls_key},
         .help = "Private key (PEM) for --tls-cert",
         .commands = {"up", "balance"}},
        {.names = {"status-page", "page"},
         .value = {text, options.page},
         .help = "HOST:PORT of the fleet's status page; 'none' disables it",
         .commands = {"up"}},
        {.names = {"wallet"},
         .value = {toggle, options.wallet},
         .help = "Also run a demo wallet, with a company coin and a dozen funded example users",
         .commands = {"up"}},
        {.names = {"attest"},
         .value = {toggle, options.attest},
         .help = "Also archive the chain and publish signed checkpoints of it, in DIR/attest",
         .commands = {"up"}},
        {.names = {"witness"},
         .value = cli::each(text, options.witnesses),
         .help = "A witness that must cosign the checkpoints, as 'VERIFIER-KEY URL'. Repeat the "
                 "flag for each witness",
         .commands = {"up"}},
        {.names = {"permissioned"},
         .value = {text, options.organisation},
         .help = "Enable on-chain permissions for this organisation, with the first three accounts "
                 "as its network administrators",
         .commands = {"up"}},
        {.names = {"operator-token"},
         .value = {word, options.operator_token,
                   [](const std::string& who) {
                       return who == "browsers" || who == "remote" || who == "all";
                   },
                   "must be browsers, remote or all"},
         .help = "Clients that need the operator token to change the cluster: 'browsers' (web "
                 "pages only), 'remote' (also programs on non-loopback addresses) or 'all' (also "
                 "every client of the load balancer)",
         .commands = {"up"}},
        {.names = {"timeout"},
         .value = {seconds, options.upgrade_timeout_s,
                   [](uint32_t s) { return s >= 1 && s <= 86'400; },
                   "must be a duration from 1 second to 24 hours"},
         .help = "Time that each upgraded node has to become ready; if it takes longer, the "
                 "upgrade is rolled back",
         .commands = {"upgrade"}},
        {.names = {"print"},
         .value = {toggle, options.print},
         .help = "Print the HAProxy configuration instead of running HAProxy",
         .commands = {"balance"}},
        {.names = {"wait"},
         .value = {toggle, options.wait},
         .help = "Wait until the change is complete and every node serves clients",
         .commands = {"add", "drain", "replace", "restart", "upgrade", "explain", "restore",
                      "recover"}},
        {.names = {"watch"},
         .value = {toggle, options.watch},
         .help = "Refresh the status every second",
         .commands = {"status"}},
        {.names = {"drain-seconds"},
         .value = {number, options.drain_s, [](uint32_t s) { return s <= 3600; },
                   "must be 3600 seconds or less"},
         .help =
             "Seconds that clients may keep their open connections to a node that is being removed",
         .commands = {"up"}},
        {.names = {"fresh"},
         .value = {toggle, options.fresh},
         .help = "Delete the existing fleet and all of its data before starting",
         .commands = {"up"}},
        {.names = {"random-ports", "any-ports"},
         .value = {toggle, options.any_ports},
         .help = "Use random free ports instead of the default ones, so that several fleets can "
                 "run on one machine",
         .commands = {"up"}},
        {.names = {"raftblocktime"},
         .value = {milliseconds, options.block_time_ms},
         .help = "Lower limit on the average interval between new blocks",
         .commands = {"up"}},
    };
}

}  // namespace otento::apps
