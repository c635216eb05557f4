#include <server/datadir/devnet.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/config/static_nodes.hpp>
#include <ledger/permission_genesis/administrators.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <fstream>

namespace otento::datadir {
namespace {

namespace fs = std::filesystem;

constexpr const char* ACCOUNT_BALANCE = "1000000000000000000000000000";  // 10^9 ether, in wei.
constexpr uint64_t GENESIS_GAS_LIMIT = 3'000'000'000;

Result<void, std::string> write_file(const fs::path& path, const std::string& content,
                                     bool secret = false) {
    if (fs::exists(path)) {
        return Err(fmt::format(
            "{} already exists and is not overwritten: choose an empty directory", path.string()));
    }
    std::error_code error;
    fs::create_directories(path.parent_path(), error);
    std::ofstream out(path, std::ios::binary);
    out << content;
    out.close();
    if (!out) {
        return Err(fmt::format("cannot write {}: {}", path.string(), std::strerror(errno)));
    }
    if (secret) {
        fs::permissions(path, fs::perms::owner_read | fs::perms::owner_write, error);
    }
    return {};
}

}  // namespace

std::string sample_genesis(uint64_t chain_id, std::span<const Address> accounts,
                           std::string_view organisation, std::span<const Address> administrators) {
    std::string alloc;
    for (const Address& account : accounts) {
        alloc += fmt::format("{}    \"{}\": {{ \"balance\": \"{}\" }}", alloc.empty() ? "" : ",\n",
                             to_hex0x(account), ACCOUNT_BALANCE);
    }
    std::string addresses;
    for (const Address& account : administrators) {
        addresses += fmt::format("{}\"{}\"", addresses.empty() ? "" : ", ", to_hex0x(account));
    }
    const std::string permissions =
        organisation.empty()
            ? ""
            : fmt::format(
                  ",\n    \"permissions\": {{ \"nwAdminOrg\": \"{}\", \"accounts\": "
                  "[{}] }}",
                  organisation, addresses);
    return fmt::format(
        "{{\n"
        "  \"config\": {{ \"chainId\": {}, \"otento\": {{ \"freeGas\": true, "
        "\"transactionGasLimit\": {}{} }} }},\n"
        "  \"difficulty\": \"0x0\",\n"
        "  \"gasLimit\": \"{:#x}\",\n"
        "  \"alloc\": {{{}}}\n"
        "}}\n",
        chain_id, GENESIS_GAS_LIMIT, permissions, GENESIS_GAS_LIMIT,
        alloc.empty() ? "" : "\n" + alloc + "\n  ");
}

Result<void, std::string> write_devnet(const DevnetOptions& options) {
    const fs::path root(options.directory);
    std::vector<config::Enode> members;
    std::vector<Hash> node_keys;
    for (const config::MemberEndpoint& node : options.nodes) {
        const Hash key = crypto::generate_secret_key();
        const auto public_key = crypto::public_key(key);
        ASSERT(public_key.has_value());
        members.push_back({.node_id = *public_key,
                           .host = node.host,
                           .tcp_port = node.p2p_port,
                           .discport = 0,
                           .raft_port = node.raft_port});
        node_keys.push_back(key);
    }
    const std::string static_nodes = config::print_static_nodes(members);

    std::vector<Address> accounts;
    std::string accounts_json;
    for (unsigned i = 0; i < options.accounts; ++i) {
        const Hash key = crypto::generate_secret_key();
        accounts.push_back(crypto::address_of(*crypto::public_key(key)));
        accounts_json += fmt::format("{}  {{ \"address\": \"{}\", \"privateKey\": \"{}\" }}",
                                     accounts_json.empty() ? "" : ",\n", to_hex0x(accounts.back()),
                                     to_hex0x(key));
    }
    accounts_json = "[\n" + accounts_json + "\n]\n";

    const auto administrators = std::span(accounts).first(
        std::min(accounts.size(), permission_genesis::ADMINISTRATORS_RECOMMENDED));
    TRY_VOID(write_file(
        root / "genesis.json",
        sample_genesis(options.chain_id, accounts, options.organisation, administrators)));
    TRY_VOID(write_file(root / "accounts.json", accounts_json, true));
    for (size_t i = 0; i < node_keys.size(); ++i) {
        const fs::path datadir = root / fmt::format("node{}", i + 1);
        TRY_VOID(write_file(datadir / "geth" / "nodekey", to_hex(node_keys[i]), true));
        TRY_VOID(write_file(datadir / "static-nodes.json", static_nodes));
    }
    return {};
}

}  // namespace otento::datadir
