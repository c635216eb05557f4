// Where things lie in a data directory; GoQuorum's places, so that an operator recognises them.
#pragma once

#include <string>

namespace otento::config {

struct Datadir {
    std::string root;
    [[nodiscard]] std::string geth() const { return root + "/geth"; }
    [[nodiscard]] std::string chain() const { return geth() + "/chaindata"; }
    [[nodiscard]] std::string genesis() const { return geth() + "/genesis.json"; }
    /// Of tokens for the operators' port.
    [[nodiscard]] std::string jwt_secret() const { return geth() + "/jwtsecret"; }
    [[nodiscard]] std::string joined() const { return geth() + "/joined"; }
    /// The state of another member, on its way in or out.
    [[nodiscard]] std::string incoming() const { return geth() + "/chaindata.incoming"; }
    [[nodiscard]] std::string outgoing() const { return geth() + "/chaindata.outgoing"; }
    /// The chain whose place a fetched state has taken, while its blocks are of use.
    [[nodiscard]] std::string former_chain() const { return geth() + "/chaindata.former"; }
    /// Marks that our state is too old for the others' logs.
    [[nodiscard]] std::string fetch_wanted() const { return geth() + "/fetch-wanted"; }
    [[nodiscard]] std::string journal() const { return geth() + "/transactions.journal"; }
    /// Exists while an etcd has the ledger's log: what Raft needs to go on.
    [[nodiscard]] std::string ordered_elsewhere() const { return geth() + "/ordered-by-etcd"; }
    /// Where the raft log of a ledger begins that etcd has ordered before.
    [[nodiscard]] std::string raft_base() const { return geth() + "/raft-base"; }
    /// Written by `otento restore`: the generation of the cluster that this node will bootstrap.
    [[nodiscard]] std::string generation() const { return geth() + "/generation"; }
    /// What other members have accepted and this one has written down, too.
    [[nodiscard]] std::string copies() const { return geth() + "/copies.journal"; }
};

}  // namespace otento::config
