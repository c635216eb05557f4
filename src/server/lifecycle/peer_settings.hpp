// Builds the options with which a node connects to other nodes and asks to join them.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/sync/history_fetch.hpp>
#include <cluster/sync/joiner.hpp>
#include <common/crypto/secp256k1.hpp>
#include <ledger/chain/chain.hpp>
#include <ledger/config/datadir.hpp>
#include <ledger/config/options.hpp>

#include <string>

namespace otento::lifecycle {

/// The advice that is appended to an error about the peer-to-peer or Raft port.
constexpr std::string_view PEER_PORT_ADVICE = "; choose other ports with --port and --raftport";

/// The key pair that identifies a node to its peers.
struct NodeKeys {
    Hash secret_key;
    crypto::PublicKey public_key;
};

/// Derives peer connection options from the flags, the node key and the chain. Thread-safe.
class PeerSettings {
  public:
    /// Keeps references to the node's flags, keys and chain, from which it derives peer connection
    /// options. All arguments must outlive the use of this object.
    PeerSettings(const config::NodeOptions& options, const config::Datadir& datadir,
                 const NodeKeys& keys, const chain::Chain& chain,
                 const chain::GenesisDocument& genesis,
                 std::shared_ptr<const tlog::Policy> policy = nullptr)
        : options_(options),
          datadir_(datadir),
          keys_(keys),
          chain_(chain),
          genesis_(genesis),
          policy_(std::move(policy)) {}

    /// Returns the network ID: --networkid, or the chain ID if that flag is not set.
    [[nodiscard]] uint64_t network_id() const {
        return options_.network_id.value_or(genesis_.config.chain_id);
    }
    /// Returns a dialer that connects to other nodes with this node's identity.
    [[nodiscard]] sync::Dialer dialer() const;
    /// Returns the identity and listening addresses for this node's peer-to-peer network.
    [[nodiscard]] p2p::NetworkOptions network_options() const;
    /// Returns the options for a request to join, with the current head block and without target
    /// members. Fails if --join is invalid.
    [[nodiscard]] Result<sync::JoinOptions, std::string> join_options() const;
    /// Returns the options, without a path, for opening another database of this node's chain.
    [[nodiscard]] chain::ChainOptions chain_options() const;
    /// Returns the archives from which this node can get its history, in order of preference.
    [[nodiscard]] std::vector<sync::HistoryArchive> archives() const;

  private:
    const config::NodeOptions& options_;
    const config::Datadir& datadir_;
    const NodeKeys& keys_;
    const chain::Chain& chain_;
    const chain::GenesisDocument& genesis_;
    const std::shared_ptr<const tlog::Policy> policy_;  ///< From --attest.policy; may be null.
};

}  // namespace otento::lifecycle
