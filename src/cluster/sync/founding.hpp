// How nodes that have no ledger found one together (--bootstrap-expect): a pure state machine,
// without sockets, files, clocks and threads. The outcome is a list of founders, with which each of
// them starts as with a static-nodes.json that somebody wrote.
//
// There must never be two lists. Whoever founds has asked every node that anybody knows of, and all
// have promised to take part in that round; a promise to a later round ends the own one. So of two
// that try at once one asks the other, and only one can be through. Nothing of this needs a disk
// but the list itself: who forgets a promise forgets its own round as well.
#pragma once

#include <ledger/config/enode.hpp>

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <variant>
#include <vector>

namespace otento::sync {

/// Of one attempt to found; the later one is greater.
struct Ballot {
    uint64_t round = 0;
    config::NodeId node{};
    friend auto operator<=>(const Ballot&, const Ballot&) = default;
};

using InitialMembers = std::vector<config::Enode>;

/// The newest block of a node that founds: of the genesis block, or of a chain that was imported or
/// restored. All founders begin with the same one.
struct ChainHead {
    uint64_t number = 0;
    Hash hash{};
    friend bool operator==(const ChainHead&, const ChainHead&) = default;
};

struct FoundRequest {
    Ballot ballot{};
    uint64_t expect = 0;
    config::Enode self{};       ///< Its host may be unknown to the node itself.
    InitialMembers founders{};  ///< "It is done, these are they", else empty.
};

struct FoundResponse {
    bool promised = false;
    uint64_t round = 0;  ///< The latest that was heard of.
    uint64_t expect = 0;
    config::Enode self{};
    bool formed = false;        ///< There is a ledger.
    InitialMembers founders{};  ///< Of that ledger, if known.
    InitialMembers others{};    ///< Nodes that have asked this one of late.
    std::string seen_host;      ///< From where the asker came.
    ChainHead head{};
};

/// What a round has come to.
struct KeepWaiting {
    std::string reason;
};
/// To be written down, and then told to all.
struct Founded {
    InitialMembers founders;
};
/// There is a ledger without us: to be joined.
struct LedgerExists {};
using Verdict = std::variant<KeepWaiting, Founded, LedgerExists>;

class Founding {
  public:
    /// @param expect  How many found it together.
    /// @param founders  Of the ledger that this node has; empty: it has none.
    Founding(config::Enode self, uint64_t expect, InitialMembers founders = {},
             ChainHead head = {});

    /// Another node asks. It came from `seen_host`.
    [[nodiscard]] FoundResponse answer(const FoundRequest& request, const std::string& seen_host);
    /// Founders that another node has told of, once; they are to be written down.
    [[nodiscard]] InitialMembers take_told();

    /// Begins a round: the question for everybody. Whom to ask: all that the operator's names stand
    /// for, and places().
    [[nodiscard]] FoundRequest begin();
    /// Where nodes are that have asked of late, or of which the last round has told.
    [[nodiscard]] std::vector<std::string> places() const;
    /// @param place  Whom it was asked at, HOST:PORT.
    void hear(const std::string& place, FoundResponse response);
    /// @param places  All that had to answer.
    /// @param objection  Why there must be no new ledger; empty: nothing.
    [[nodiscard]] Verdict decide(const std::vector<std::string>& places,
                                 const std::string& objection = {});
    /// The founders are written down. Until then nobody is told of them, or a ledger would be
    /// looked for that was lost before it began.
    /// @return  What to tell the others.
    [[nodiscard]] FoundRequest written();

  private:
    struct Asker {
        config::Enode node;
        uint64_t rounds_left = 0;  ///< Of ours, after which it is forgotten.
    };

    [[nodiscard]] bool is_self(const std::string& place) const;
    [[nodiscard]] Verdict found();

    config::Enode self_;
    const uint64_t expect_;
    const ChainHead head_;
    Ballot promise_;             ///< The greatest, our own included.
    Ballot own_;                 ///< Of the round that runs.
    uint64_t latest_round_ = 0;  ///< That anybody has told of.
    std::map<std::string, FoundResponse> heard_;
    std::map<config::NodeId, Asker> askers_;
    std::vector<std::string> mentioned_;  ///< Places that the last round has told of.
    InitialMembers founders_;
    bool written_ = false;
    InitialMembers told_;
};

/// HOST:PORT of its p2p port.
[[nodiscard]] std::string place_of(const config::Enode& node);
[[nodiscard]] bool contains(const InitialMembers& founders, const config::NodeId& node);

}  // namespace otento::sync
