#include <apps/tools/follow_options.hpp>

#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

#include <charconv>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <iterator>

namespace otento::apps {
namespace {

std::string request_path(const std::string& datadir) {
    return datadir + "/geth/cutover-request";
}

std::string record_path(const std::string& datadir) {
    return datadir + "/geth/cutover.json";
}

std::optional<std::string> read_file(const std::string& path) {
    std::ifstream in(path, std::ios::binary);
    if (!in) {
        return std::nullopt;
    }
    return std::string(std::istreambuf_iterator<char>(in), {});
}

bool write_file(const std::string& path, const std::string& text) {
    std::ofstream out(path, std::ios::binary | std::ios::trunc);
    out << text;
    out.close();
    return out.good();
}

std::optional<uint64_t> to_number(std::string_view text) {
    uint64_t out = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    return error == std::errc() && end == text.data() + text.size() ? std::optional(out)
                                                                    : std::nullopt;
}

}  // namespace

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

Result<node::OpenedChain, std::string> open_followed_chain(const FollowOptions& options) {
    config::NodeOptions node_options;
    node_options.datadir = options.datadir;
    // What the data directory keeps may have been found out about the rules since.
    if (!std::filesystem::exists(options.datadir + "/geth/genesis.json")) {
        node_options.genesis = options.genesis;
    }
    return node::open_chain_for_import(node_options);
}

std::function<Result<void, std::string>(const types::ChainConfig&)> rules_keeper(
    node::OpenedChain& opened) {
    return [&opened](const types::ChainConfig& config) {
        opened.genesis.config = config;
        return node::keep_genesis(opened.datadir, opened.genesis);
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
    out.end_object();
    print_json(out.view());
}

bool write_cutover_request(const std::string& datadir, std::optional<uint64_t> height) {
    return write_file(request_path(datadir), height ? std::to_string(*height) : "head");
}

std::optional<std::optional<uint64_t>> read_cutover_request(const std::string& datadir) {
    const auto text = read_file(request_path(datadir));
    if (!text || (*text != "head" && !to_number(*text))) {
        return std::nullopt;
    }
    return to_number(*text);
}

void remove_cutover_request(const std::string& datadir) {
    std::error_code error;
    std::filesystem::remove(request_path(datadir), error);
}

bool write_cutover_record(const std::string& datadir, const std::string& text) {
    return write_file(record_path(datadir), text + "\n");
}

std::optional<std::string> read_cutover_record(const std::string& datadir) {
    return read_file(record_path(datadir));
}

}  // namespace otento::apps
