#include <tools/archiver/genesis_document.hpp>

#include <ledger/chain/genesis_block.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/state/genesis_state.hpp>
#include <tools/archive/rules_file.hpp>

namespace otento::archiver {
namespace {

GenesisDocument describe_genesis(types::Genesis genesis) {
    const types::Block block = chain::genesis_block(genesis, state::genesis_root(genesis));
    std::string text = config::print_genesis(genesis);
    genesis.alloc.clear();
    return {.text = std::move(text),
            .identity = {.chain_id = genesis.config.chain_id,
                         .genesis = types::header_hash(block.header)},
            .rules = config::print_genesis(genesis)};
}

}  // namespace

Result<GenesisDocument, std::string> read_genesis_document(std::string_view text,
                                                           const std::string& name) {
    auto genesis = config::parse_genesis(text, nullptr, name);
    if (!genesis) {
        return Err(genesis.error().message);
    }
    return describe_genesis(*std::move(genesis));
}

Result<GenesisDocument, std::string> with_rules(std::string_view text, std::string_view rules) {
    auto genesis = config::parse_genesis(text, nullptr, archive::GENESIS_FILE);
    const auto current = config::parse_genesis(rules, nullptr, archive::RULES_FILE);
    if (!genesis || !current) {
        return Err(genesis ? current.error().message : genesis.error().message);
    }
    genesis->config = current->config;
    return describe_genesis(*std::move(genesis));
}

}  // namespace otento::archiver
