#include <tools/restore/restore_rules.hpp>

#include <common/base/logger.hpp>
#include <ledger/chain/chain_rules.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_outline.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archiver/genesis_document.hpp>
#include <tools/restore/error_codes.hpp>
#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::restore {
namespace {

/// Returns whether a genesis document has the rules `config`. Ignores the GoQuorum settings that an
/// import detects, because the restore detects them again.
bool has_rules(std::string_view document, const types::ChainConfig& config) {
    auto genesis = config::parse_genesis(document, nullptr, archive::GENESIS_FILE);
    if (!genesis) {
        return false;
    }
    types::ChainConfig& other = genesis->config;
    if (other.rule_set == types::RuleSet::classic) {
        other.classic.upgrade_block = config.classic.upgrade_block;
        other.code_size_max = config.code_size_max;
        other.code_size_steps = config.code_size_steps;
    }
    return chain::rules_digest(other) == chain::rules_digest(config);
}

}  // namespace

ToolResult<std::string> genesis_for_restore(archive::ObjectStore& store,
                                            const archive::Catalog& catalog) {
    TRY(const Bytes text, archive::read_genesis_file(store, catalog));
    TRY(const auto rules, archive::read_rules_file(store));
    auto document = rules ? archiver::with_rules(as_text(text), *rules)
                          : archiver::read_genesis_document(as_text(text), archive::GENESIS_FILE);
    if (!document) {
        return Err(archive::damage(store, document.error()));
    }
    if (document->identity != catalog.identity) {
        return Err(archive::damage(
            store, fmt::format("{} does not match the genesis block and chain ID in {}",
                               archive::GENESIS_FILE, archive::IDENTITY_FILE)));
    }
    if (!rules) {
        logger::warn("restore",
                     "{} has no {}, so the restore uses the chain rules from the time when the "
                     "archive was created. If a fork has been scheduled since then, {}",
                     store.name(), archive::RULES_FILE, INIT_BEFORE_RESTORE);
    }
    return std::move(document->text);
}

ToolResult<void> check_initialized_rules(const config::Datadir& datadir,
                                         archive::ObjectStore& store,
                                         const archive::Catalog& catalog) {
    const auto own = config::load_genesis_outline(datadir.genesis(), true);
    if (!own) {
        return tool_failure(tool_error::TOOL_DATADIR_UNUSABLE, own.error().message);
    }
    const auto recorded = archive::read_rules_file(store);
    if (!recorded && !archive::is_damage(recorded.error())) {
        return Err(recorded.error());
    }
    if (!recorded || !*recorded) {
        logger::warn("restore",
                     "{} has no intact {}, so the restore cannot check that {} has the chain's "
                     "current fork schedule",
                     store.name(), archive::RULES_FILE, datadir.genesis());
        return {};
    }
    if (has_rules(**recorded, own->config)) {
        return {};
    }
    const auto original = archive::read_genesis_file(store, catalog);
    if (!original && !archive::is_damage(original.error())) {
        return Err(original.error());
    }
    if (original && has_rules(as_text(*original), own->config)) {
        return tool_failure(
            RESTORE_RULES_OUTDATED,
            fmt::format("{} has outdated chain rules: the chain has changed its fork schedule or "
                        "other rules since {} was created. Restore into a new directory without "
                        "'otento init' to use the current rules",
                        datadir.genesis(), store.name()));
    }
    logger::warn("restore",
                 "the chain rules in {} differ from the newest ones in {}. The restore uses those "
                 "of the data directory; to use the archive's, restore into a new directory "
                 "without 'otento init'",
                 datadir.genesis(), store.name());
    return {};
}

}  // namespace otento::restore
