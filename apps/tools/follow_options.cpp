#include <apps/tools/follow_options.hpp>

#include <common/jsonrpc/writer.hpp>

#include <filesystem>

namespace otento::apps {

Result<FollowOptions, std::string> follow_options(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    if (tool.from.empty() || line.options.datadir.empty()) {
        return Err(std::string("--from and --datadir are required"));
    }
    return FollowOptions{.from = tool.from,
                         .datadir = line.options.datadir,
                         .genesis = line.options.genesis,
                         .height = tool.height,
                         .poll_ms = tool.poll_ms,
                         .quiet_ms = tool.quiet_ms,
                         .patience_ms = tool.wait_timeout_ms,
                         .leave_behind = tool.leave_behind,
                         .json = tool.json};
}

Result<datadir::OpenedChain, std::string> open_followed_chain(const FollowOptions& options) {
    config::NodeOptions node_options;
    node_options.datadir = options.datadir;
    // What the data directory keeps may have been found out about the rules since.
    if (!std::filesystem::exists(options.datadir + "/geth/genesis.json")) {
        node_options.genesis = options.genesis;
    }
    return datadir::open_chain_for_import(node_options);
}

std::function<Result<void, std::string>(const types::ChainConfig&)> rules_keeper(
    datadir::OpenedChain& opened) {
    return [&opened](const types::ChainConfig& config) {
        opened.genesis.config = config;
        return datadir::keep_genesis(opened.datadir, opened.genesis);
    };
}

void print_status(const follow::FollowStatus& status) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("state").string(to_string(status.state));
    out.key("number").number(status.number);
    out.key("source").number(status.source_head);
    out.key("lag").number(status.lag());
    out.key("copied").number(status.copied);
    out.key("transactions").number(status.transactions);
    if (!status.text.empty()) {
        out.key("text").string(status.text);
    }
    if (status.code) {
        out.key("code").string(status.code->name);
    }
    out.end_object();
    print_json(out.view());
}

}  // namespace otento::apps
