// A data directory: what it has to be, what a first start creates in it, and its chain.
#pragma once

#include <common/base/result.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>
#include <server/datadir/start_error.hpp>

#include <optional>
#include <string>

namespace otento::datadir {

using config::Datadir;

/// Where the raft log lies: --raftlogdir, or the data directory.
[[nodiscard]] std::string raft_log_directory(const config::NodeOptions& options);

/// Where the local socket lies: --ipcpath, within the data directory if it is a bare name.
[[nodiscard]] std::string ipc_path(const config::NodeOptions& options);

/// Checks the directory, which must exist. Refuses one whose chain was written by GoQuorum itself
/// (LevelDB).
[[nodiscard]] Result<Datadir, std::string> find_datadir(const config::NodeOptions& options);
/// The same, and creates what is missing.
[[nodiscard]] Result<Datadir, std::string> open_datadir(const config::NodeOptions& options);

/// The key of --nodekeyhex, --nodekey or the data directory; absent if that has none yet.
[[nodiscard]] Result<std::optional<Hash>, std::string> find_node_key(
    const config::NodeOptions& options);
/// The same; made and kept in the data directory on the first start.
[[nodiscard]] Result<Hash, std::string> load_or_make_node_key(const config::NodeOptions& options,
                                                              const Datadir& datadir);

/// The genesis kept by `otento init`, or of --genesis; its accounts are read where they are needed.
[[nodiscard]] Result<chain::GenesisDocument, std::string> find_genesis(
    const config::NodeOptions& options, const Datadir& datadir);
/// --permissioned on a chain from GoQuorum that has permission contracts: where they are.
[[nodiscard]] Result<void, std::string> add_permission_config(types::ChainConfig& config,
                                                              const config::NodeOptions& options,
                                                              const Datadir& datadir);
/// @param text  The document as config::print_genesis() writes it. `genesis` outlives the result.
[[nodiscard]] chain::GenesisDocument document_of(const types::Genesis& genesis,
                                                 std::string_view text);

/// Replaces the genesis document that the data directory keeps.
[[nodiscard]] Result<void, std::string> keep_genesis(const Datadir& datadir,
                                                     const types::Genesis& genesis);
[[nodiscard]] Result<void, std::string> keep_document(const Datadir& datadir,
                                                      const std::string& text);

/// How the chain of a data directory is opened.
[[nodiscard]] chain::ChainOptions chain_options(const config::NodeOptions& options,
                                                const Datadir& datadir,
                                                chain::GenesisDocument genesis);
/// Why it does not open, in one sentence for the operator.
[[nodiscard]] std::string text_of(const chain::ChainFailure& failure, const Datadir& datadir);
/// Converts a failure to open the chain into an error with a stable code and an operator message.
[[nodiscard]] StartError start_error_of(const chain::ChainFailure& failure, const Datadir& datadir);

/// Opens the chain of a data directory; creates block 0 if there is none yet.
[[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_chain(
    const config::NodeOptions& options, const Datadir& datadir, chain::GenesisDocument genesis);

[[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_chain(
    const chain::ChainOptions& options, const Datadir& datadir);

struct OpenedChain {
    Datadir datadir;
    types::Genesis genesis;
    std::unique_ptr<chain::Chain> chain;
};
/// For import: --genesis may stand in for `init`; a chain that consensus has gone on with takes no
/// blocks from files.
[[nodiscard]] Result<OpenedChain, std::string> open_chain_for_import(
    const config::NodeOptions& options);

/// For tools that read: creates nothing.
[[nodiscard]] Result<std::unique_ptr<chain::Chain>, std::string> open_existing_chain(
    const config::NodeOptions& options);

/// geth's refusal to change a fork that has happened: empty, or "mismatching … in database".
/// @param head  The header of the chain's head.
[[nodiscard]] std::string rule_change_problem(const types::ChainConfig& stored,
                                              const types::ChainConfig& wanted,
                                              const types::Header& head);
/// Returns the same for a chain that was opened with a new genesis file in place of one with the
/// rules `stored`. The ledger's own rule changes apply to both.
[[nodiscard]] std::string genesis_change_problem(const types::ChainConfig& stored,
                                                 const chain::Chain& chain);

}  // namespace otento::datadir
