#include <server/datadir/datadir.hpp>

#include <common/base/logger.hpp>
#include <common/crypto/secp256k1.hpp>
#include <common/text/text_file.hpp>
#include <ledger/chain/rule_change.hpp>
#include <ledger/config/genesis.hpp>
#include <ledger/config/genesis_outline.hpp>
#include <ledger/config/node_key.hpp>
#include <ledger/config/permission_rules.hpp>
#include <ledger/permission_genesis/administrators.hpp>
#include <ledger/permission_genesis/contracts.hpp>

#include <fmt/core.h>

#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>

namespace otento::datadir {
namespace {

namespace fs = std::filesystem;
using GenesisPtr = std::shared_ptr<const types::Genesis>;

/// RocksDB keeps OPTIONS files and IDENTITY beside CURRENT, LevelDB does not.
bool written_by_goquorum(const std::string& chain) {
    std::error_code error;
    if (!fs::exists(chain + "/CURRENT", error)) {
        return false;
    }
    for (const auto& entry : fs::directory_iterator(chain, error)) {
        const std::string name = entry.path().filename().string();
        if (name.starts_with("OPTIONS-") || name == "IDENTITY") {
            return false;
        }
    }
    return !error;  // A folder that cannot be listed is reported when the database is opened.
}

std::string mismatch(std::string_view name, const std::optional<uint64_t>& have,
                     const std::optional<uint64_t>& want) {
    const auto text = [](const std::optional<uint64_t>& block) {
        return block ? std::to_string(*block) : std::string("<nil>");
    };
    const uint64_t first = std::min(have.value_or(UINT64_MAX), want.value_or(UINT64_MAX));
    return fmt::format(
        "mismatching {} in database (have {}, want {}, rewindto {}): the chain already has blocks "
        "under the old rule",
        name, text(have), text(want), first == 0 ? 0 : first - 1);
}

/// The name of a user, or its number.
std::string user_name(uid_t user) {
    const passwd* const entry = ::getpwuid(user);
    return entry != nullptr ? entry->pw_name : std::to_string(user);
}

/// Empty, or why this user cannot work in a data directory: most likely it is somebody else's,
/// since another user has run `otento init`.
std::string ownership_problem(const Datadir& datadir) {
    for (const std::string& path : {datadir.root, datadir.geth(), datadir.chain()}) {
        struct stat info{};
        if (::stat(path.c_str(), &info) == 0 && ::access(path.c_str(), R_OK | W_OK | X_OK) != 0 &&
            errno == EACCES) {
            return fmt::format(
                "{} belongs to user {}, and user {} may not write there: run as {}, or change the "
                "owner with 'chown -R {} {}'",
                path, user_name(info.st_uid), user_name(::geteuid()), user_name(info.st_uid),
                user_name(::geteuid()), datadir.root);
        }
    }
    return {};
}

/// What imports have found out about a chain stands in the document of its data directory; another
/// one does not say it.
void add_findings(types::ChainConfig& config, const Datadir& datadir) {
    std::error_code error;
    if (config.rule_set != types::RuleSet::classic || !fs::exists(datadir.genesis(), error)) {
        return;
    }
    const auto kept = config::load_genesis_outline(datadir.genesis(), true);
    if (!kept || kept->config.chain_id != config.chain_id) {
        return;
    }
    if (!config.classic.upgrade_known) {
        config.classic.upgrade_known = kept->config.classic.upgrade_known;
        config.classic.upgrade_block = kept->config.classic.upgrade_block;
    }
    if (config.code_size_steps.empty() && !kept->config.code_size_steps.empty()) {
        config.code_size_max = kept->config.code_size_max;
        config.code_size_steps = kept->config.code_size_steps;
    }
}

/// The document in use; an error if the directory has none and none was named.
Result<std::string, std::string> genesis_path(const config::NodeOptions& options,
                                              const Datadir& datadir) {
    std::error_code error;
    if (!options.genesis.empty()) {
        return options.genesis;
    }
    if (fs::exists(datadir.genesis(), error)) {
        return datadir.genesis();
    }
    return Err(fmt::format("{0} has no chain: run 'otento --datadir {0} init GENESIS.json' first",
                           datadir.root));
}

/// @param kept  By `init`, which has looked at its rules.
Result<types::Genesis, std::string> load_whole_genesis(const std::string& path, bool kept) {
    std::vector<std::string> notices;
    auto genesis = config::load_genesis(path, kept ? nullptr : &notices);
    for (const std::string& notice : notices) {
        logger::warn("start", "{}", notice);
    }
    if (!genesis) {
        return Err(genesis.error().message);
    }
    if (const auto valid = config::validate_genesis(*genesis, kept); !valid) {
        return Err(fmt::format("{}: {}", path, valid.error().message));
    }
    if (!kept) {
        permission_genesis::warn_of_few_administrators(genesis->config);
    }
    TRY_VOID(permission_genesis::write_contracts(*genesis));
    return *std::move(genesis);
}

}  // namespace

std::string text_of(const chain::ChainFailure& failure, const Datadir& datadir) {
    using chain::ChainError;
    switch (failure.error) {
        case ChainError::in_use:
            return fmt::format(
                "{} is in use by another process: stop the node that runs on it first",
                datadir.root);
        case ChainError::genesis_mismatch:
            return fmt::format(
                "{}: the genesis file belongs to a different chain than the one in the data "
                "directory; use the matching genesis file or a new data directory",
                failure.detail);
        case ChainError::no_genesis:
            return fmt::format(
                "{0} has no chain: run 'otento --datadir {0} init GENESIS.json' first",
                datadir.root);
        case ChainError::bad_genesis:
        case ChainError::fork_dropped:
            return failure.detail;
        case ChainError::storage:
        case ChainError::corrupt:
        case ChainError::wrong_parent:
            break;
    }
    return failure.detail.empty() ? std::string(to_string(failure.error))
                                  : fmt::format("{}: {}", to_string(failure.error), failure.detail);
}

StartError start_error_of(const chain::ChainFailure& failure, const Datadir& datadir) {
    std::string text = text_of(failure, datadir);
    switch (failure.error) {
        case chain::ChainError::genesis_mismatch:
            return {GENESIS_MISMATCH, std::move(text)};
        case chain::ChainError::no_genesis:
        case chain::ChainError::bad_genesis:
        case chain::ChainError::fork_dropped:
            return {GENESIS_UNUSABLE, std::move(text)};
        case chain::ChainError::in_use:
            return {DATADIR_IN_USE, std::move(text)};
        case chain::ChainError::storage:
            return {DISK_FAILED, std::move(text)};
        case chain::ChainError::corrupt:
        case chain::ChainError::wrong_parent:
            break;
    }
    return StartError(std::move(text));
}

chain::ChainOptions chain_options(const config::NodeOptions& options, const Datadir& datadir,
                                  chain::GenesisDocument genesis) {
    chain::ChainOptions out;
    out.path = datadir.chain();
    out.document = std::move(genesis);
    out.history = options.history_blocks;
    if (options.cache_mb != 0) {
        // --cache is one number for all: a quarter for the store, the rest for hot state and trie.
        const uint64_t bytes = options.cache_mb << 20;
        out.block_cache_bytes = std::max<uint64_t>(bytes / 4, 8 << 20);
        out.state.flat_cache_bytes = bytes * 3 / 8;
        out.state.trie_cache_bytes = bytes * 3 / 8;
    }
    return out;
}

std::string raft_log_directory(const config::NodeOptions& options) {
    return (options.raft_log_dir.empty() ? options.datadir : options.raft_log_dir) + "/raft-wal";
}

std::string ipc_path(const config::NodeOptions& options) {
    const bool bare = options.ipc_path.find('/') == std::string::npos;
    return bare ? options.datadir + "/" + options.ipc_path : options.ipc_path;
}

Result<Datadir, std::string> open_datadir(const config::NodeOptions& options) {
    if (!options.datadir.empty()) {
        const Datadir datadir{.root = options.datadir};
        std::error_code error;
        if (fs::exists(datadir.root, error) && !fs::is_directory(datadir.root, error)) {
            return Err(fmt::format("{} is a file: --datadir must name a directory", datadir.root));
        }
        fs::create_directories(datadir.geth(), error);
        if (error) {
            return Err(fmt::format("cannot create {}: {}; choose another directory with --datadir",
                                   datadir.geth(), error.message()));
        }
    }
    return find_datadir(options);
}

Result<Datadir, std::string> find_datadir(const config::NodeOptions& options) {
    if (options.datadir.empty()) {
        return Err(std::string("no data directory: start with --datadir DIR"));
    }
    Datadir datadir{.root = options.datadir};
    std::error_code error;
    if (!fs::is_directory(datadir.root, error)) {
        return Err(
            fmt::format("the data directory {} does not exist: check --datadir", datadir.root));
    }
    if (std::string problem = ownership_problem(datadir); !problem.empty()) {
        return Err(std::move(problem));
    }
    if (written_by_goquorum(datadir.chain())) {
        return Err(fmt::format(
            "{} was written by GoQuorum (LevelDB): export the chain there with 'geth export', "
            "then 'otento init' and 'otento import' into a new data directory",
            datadir.chain()));
    }
    return datadir;
}

Result<std::optional<Hash>, std::string> find_node_key(const config::NodeOptions& options) {
    const auto checked =
        [](const Result<Hash, config::Error>& key) -> Result<std::optional<Hash>, std::string> {
        if (!key) {
            return Err(key.error().message);
        }
        if (!crypto::public_key(*key)) {
            return Err(
                std::string("the node key is not a valid secp256k1 key: it must be greater than "
                            "zero and less than the curve order"));
        }
        return *key;
    };
    if (!options.node_key_hex.empty()) {
        return checked(config::parse_node_key(options.node_key_hex));
    }
    if (!options.node_key_file.empty()) {
        return checked(config::read_node_key(options.node_key_file));
    }
    TRY(const Datadir datadir, find_datadir(options));
    const std::string path = config::node_key_path(datadir.root);
    if (std::error_code error; !fs::exists(path, error)) {
        return std::optional<Hash>();
    }
    return checked(config::read_node_key(path));
}

Result<Hash, std::string> load_or_make_node_key(const config::NodeOptions& options,
                                                const Datadir& datadir) {
    TRY(const std::optional<Hash> found, find_node_key(options));
    if (found) {
        return *found;
    }
    const std::string path = config::node_key_path(datadir.root);
    const Hash key = crypto::generate_secret_key();
    if (const auto written = config::write_node_key(path, key); !written) {
        return Err(written.error().message);
    }
    logger::info("start", "generated a new node key in {}", path);
    return key;
}

Result<chain::GenesisDocument, std::string> find_genesis(const config::NodeOptions& options,
                                                         const Datadir& datadir) {
    TRY(const std::string path, genesis_path(options, datadir));
    const bool kept = path == datadir.genesis();
    auto outline = config::load_genesis_outline(path, kept);
    if (!outline) {
        return Err(outline.error().message);
    }
    if (!kept) {
        add_findings(outline->config, datadir);
    }
    return chain::GenesisDocument{
        .config = std::move(outline->config),
        .digest = outline->digest,
        .load = [path, kept]() -> Result<GenesisPtr, std::string> {
            TRY(auto genesis, load_whole_genesis(path, kept));
            return std::make_shared<const types::Genesis>(std::move(genesis));
        }};
}

Result<void, std::string> add_permission_config(types::ChainConfig& config,
                                                const config::NodeOptions& options,
                                                const Datadir& datadir) {
    const std::string path = datadir.root + "/permission-config.json";
    std::error_code error;
    if (!options.permissioned || config.permissions || !fs::exists(path, error)) {
        return {};
    }
    auto rules = config::load_permission_config(path);
    if (!rules) {
        return Err(rules.error().message);
    }
    rules->from_block = config.classic.permission_block.value_or(0);
    config.permissions = std::make_shared<const types::PermissionRules>(*std::move(rules));
    return {};
}

chain::GenesisDocument document_of(const types::Genesis& genesis, std::string_view text) {
    return {.config = genesis.config, .digest = config::digest_document(text), .load = [&genesis] {
                return Result<GenesisPtr, std::string>(GenesisPtr(GenesisPtr(), &genesis));
            }};
}

Result<void, std::string> keep_genesis(const Datadir& datadir, const types::Genesis& genesis) {
    return keep_document(datadir, config::print_genesis(genesis));
}

Result<void, std::string> keep_document(const Datadir& datadir, const std::string& text) {
    // A new file in the old one's place, so that a crash leaves one of them whole.
    const std::string next = datadir.genesis() + ".new";
    if (const auto written = text::write_text_file(next, text, false); !written) {
        return Err(written.error().message);
    }
    std::error_code error;
    fs::rename(next, datadir.genesis(), error);
    if (error) {
        return Err(fmt::format("cannot write {}: {}", datadir.genesis(), error.message()));
    }
    return {};
}

Result<std::unique_ptr<chain::Chain>, std::string> open_chain(const config::NodeOptions& options,
                                                              const Datadir& datadir,
                                                              chain::GenesisDocument genesis) {
    return open_chain(chain_options(options, datadir, std::move(genesis)), datadir);
}

Result<std::unique_ptr<chain::Chain>, std::string> open_chain(const chain::ChainOptions& options,
                                                              const Datadir& datadir) {
    auto opened = chain::Chain::open(options);
    if (!opened) {
        return Err(text_of(opened.error(), datadir));
    }
    return *std::move(opened);
}

Result<OpenedChain, std::string> open_chain_for_import(const config::NodeOptions& options) {
    OpenedChain out;
    if (options.genesis.empty()) {
        TRY(out.datadir, find_datadir(options));
    } else {
        TRY(out.datadir, open_datadir(options));
    }
    TRY(const std::string path, genesis_path(options, out.datadir));
    TRY(out.genesis, load_whole_genesis(path, path == out.datadir.genesis()));
    add_findings(out.genesis.config, out.datadir);
    TRY(out.chain, open_chain(options, out.datadir,
                              document_of(out.genesis, config::print_genesis(out.genesis))));
    if (out.chain->applied_index() != 0) {
        return Err(
            fmt::format("{} has already run as a cluster member and reached block {}, so it cannot "
                        "import blocks: import into a new data directory",
                        options.datadir, out.chain->head_number()));
    }
    if (!options.genesis.empty()) {
        TRY_VOID(keep_genesis(out.datadir, out.genesis));
    }
    return out;
}

Result<std::unique_ptr<chain::Chain>, std::string> open_existing_chain(
    const config::NodeOptions& options) {
    TRY(const Datadir datadir, find_datadir(options));
    TRY(auto genesis, find_genesis(options, datadir));
    chain::ChainOptions existing = chain_options(options, datadir, std::move(genesis));
    existing.create = false;
    return open_chain(existing, datadir);
}

std::string genesis_change_problem(const types::ChainConfig& stored, const chain::Chain& chain) {
    return rule_change_problem(chain::with_rule_changes(stored, chain.config().rule_changes),
                               chain.config(), chain.head()->block->header);
}

std::string rule_change_problem(const types::ChainConfig& stored, const types::ChainConfig& wanted,
                                const types::Header& head) {
    using types::ForkSchedule;
    struct Point {
        std::string_view name;
        std::optional<uint64_t> have;
        std::optional<uint64_t> want;
    };
    const ForkSchedule& a = stored.forks;
    const ForkSchedule& b = wanted.forks;
    // Rules of ours hold from the switch on, and from block 0 where there is none.
    const auto ours = [](const types::ChainConfig& config, bool holds) {
        const bool classic = config.rule_set == types::RuleSet::classic;
        return !holds ? std::nullopt : classic ? config.classic.switch_block : std::optional(0UL);
    };
    const Point points[] = {
        {"Homestead fork block", a.homestead_block, b.homestead_block},
        {"EIP150 fork block", a.eip150_block, b.eip150_block},
        {"EIP155 fork block", a.eip155_block, b.eip155_block},
        {"EIP158 fork block", a.eip158_block, b.eip158_block},
        {"Byzantium fork block", a.byzantium_block, b.byzantium_block},
        {"Constantinople fork block", a.constantinople_block, b.constantinople_block},
        {"Petersburg fork block", a.petersburg_block, b.petersburg_block},
        {"Istanbul fork block", a.istanbul_block, b.istanbul_block},
        {"Berlin fork block", a.berlin_block, b.berlin_block},
        {"London fork block", a.london_block, b.london_block},
        {"Merge netsplit fork block", a.paris_block, b.paris_block},
        {"switch block", stored.classic.switch_block, wanted.classic.switch_block},
        {"fee market", ours(stored, stored.fee_market), ours(wanted, wanted.fee_market)},
        {"free gas", ours(stored, stored.free_gas), ours(wanted, wanted.free_gas)},
        {"permissions", stored.permissions ? std::optional(0UL) : std::nullopt,
         wanted.permissions ? std::optional(0UL) : std::nullopt},
    };
    for (const Point& point : points) {
        const bool happened = point.have.value_or(UINT64_MAX) <= head.number ||
                              point.want.value_or(UINT64_MAX) <= head.number;
        if (point.have != point.want && happened) {
            return mismatch(point.name, point.have, point.want);
        }
    }
    const bool ours_began = ours(stored, true).value_or(UINT64_MAX) <= head.number;
    // Forks after the merge are scheduled by time, and only Otento's own rules have them.
    const ForkSchedule& had = stored.forks_at(head.number);
    const ForkSchedule& wants = wanted.forks_at(head.number);
    const Point timed[] = {
        {"Shanghai fork timestamp", had.shanghai_time, wants.shanghai_time},
        {"Cancun fork timestamp", had.cancun_time, wants.cancun_time},
        {"Prague fork timestamp", had.prague_time, wants.prague_time},
        {"Osaka fork timestamp", had.osaka_time, wants.osaka_time},
    };
    for (const Point& point : timed) {
        const uint64_t first =
            std::min(point.have.value_or(UINT64_MAX), point.want.value_or(UINT64_MAX));
        if (ours_began && point.have != point.want &&
            first <= chain::moment_of(stored, head).seconds) {
            return mismatch(point.name, point.have, point.want);
        }
    }
    if (stored.chain_id != wanted.chain_id) {
        return fmt::format(
            "mismatching chain ID in database (have {}, want {}): the chain already has blocks "
            "under the old ID; use a new data directory",
            stored.chain_id, wanted.chain_id);
    }
    if (stored.tx_gas_max != wanted.tx_gas_max && ours_began) {
        return mismatch("transaction gas limit", stored.tx_gas_max, wanted.tx_gas_max);
    }
    return {};
}

}  // namespace otento::datadir
