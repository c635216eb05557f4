// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {Managed, same} from "./Managed.sol";

/// Counts the network administrators' votes on the single pending proposal. Proposal kinds: 1 add an organisation, 2 suspend one,
/// 3 reactivate one, 4 assign an administrator role, 5 recover a node, 6 recover an account.
contract VoterManager is Managed {
    struct Item {
        string orgId;
        string enodeId;
        address account;
        uint256 opType;
    }
    struct Voter {
        address vAccount;
        bool active;
    }
    struct Voters {
        string orgId;
        uint256 voterCount;
        uint256 validVoterCount;
        uint256 voteCount;
        Item pendingOp;
        Voter[] voterList;
        mapping(address => uint256) voterIndex;
        mapping(uint256 round => mapping(address => bool)) votingStatus;
    }

    /// Age of a proposal at which any network administrator may withdraw it. Until then, only the proposer may.
    uint256 private constant WITHDRAWN_AFTER = 1 days;
    /// Age of a proposal at which a single vote approves it. Otherwise, lost keys could block all proposals forever.
    uint256 private constant SILENCE_AGREES_AFTER = 30 days;

    Voters[] private _lists;  // Has at most one entry: the network administrators.
    mapping(bytes32 => uint256) private _unused;
    uint256 private _round;
    string private _role;
    address private _proposer;
    uint256 private _proposedAt;

    event VoterAdded(string _orgId, address _vAccount);
    event VoterDeleted(string _orgId, address _vAccount);
    event VotingItemAdded(string _orgId);
    event VoteProcessed(string _orgId);

    constructor(address upgradable) Managed(upgradable) {}

    function addVoter(string calldata org, address account) external onlyImplementation {
        if (_lists.length == 0) {
            _lists.push();
            _lists[0].orgId = org;
        }
        Voters storage all = _lists[0];
        if (all.voterIndex[account] == 0) {
            all.voterList.push(Voter(account, false));
            all.voterIndex[account] = ++all.voterCount;
        }
        Voter storage voter = all.voterList[all.voterIndex[account] - 1];
        if (voter.active) return;
        voter.active = true;
        ++all.validVoterCount;
        emit VoterAdded(org, account);
    }

    function deleteVoter(address account) external onlyImplementation {
        Voters storage all = _lists[0];
        require(all.validVoterCount > 1,
            "Operation not allowed: it is the last network administrator, and nobody could approve anything any more");
        all.voterList[all.voterIndex[account] - 1].active = false;
        --all.validVoterCount;
        if (all.votingStatus[_round][account]) {
            all.votingStatus[_round][account] = false;
            --all.voteCount;
        }
        emit VoterDeleted(all.orgId, account);
    }

    /// Opens a proposal. Reverts if another one is pending.
    /// @param role  The role to assign, for proposals of kind 4.
    function propose(address proposer, string calldata org, string calldata enodeId, address account, uint256 kind, string calldata role)
        external onlyImplementation {
        Voters storage all = _lists[0];
        require(all.pendingOp.opType == 0, "Pending approvals for the organization. Approve first");
        all.pendingOp = Item(org, enodeId, account, kind);
        all.voteCount = 0;
        ++_round;
        (_role, _proposer, _proposedAt) = (role, proposer, block.timestamp);
        emit VotingItemAdded(all.orgId);
    }

    /// Records a vote for the pending proposal. Returns whether the proposal is now approved, and the proposed role.
    function vote(address voter, string calldata org, string calldata enodeId, address account, uint256 kind)
        external onlyImplementation returns (bool agreed, string memory role) {
        Voters storage all = _lists[0];
        Item storage item = all.pendingOp;
        require(item.opType == kind && item.account == account && same(item.orgId, org) && same(item.enodeId, enodeId), "Nothing to approve");
        bool silent = block.timestamp >= _proposedAt + SILENCE_AGREES_AFTER;
        require(silent || !all.votingStatus[_round][voter], "cannot double vote");
        if (!all.votingStatus[_round][voter]) {
            all.votingStatus[_round][voter] = true;
            ++all.voteCount;
        }
        role = _role;
        emit VoteProcessed(all.orgId);
        agreed = silent || all.voteCount > all.validVoterCount / 2;
        if (agreed) delete all.pendingOp;
    }

    function withdraw(address caller) external onlyImplementation returns (string memory, string memory, address, uint256) {
        Item memory item = _lists[0].pendingOp;
        require(item.opType != 0, "Nothing to approve");
        require(caller == _proposer || block.timestamp >= _proposedAt + WITHDRAWN_AFTER,
            "Operation not allowed: for a day only who has proposed it may withdraw it");
        delete _lists[0].pendingOp;
        return (item.orgId, item.enodeId, item.account, item.opType);
    }

    function getPendingOpDetails(string calldata org) external view returns (string memory, string memory, address, uint256) {
        if (_lists.length == 0 || !same(_lists[0].orgId, org)) return ("", "", address(0), 0);
        Item storage item = _lists[0].pendingOp;
        return (item.orgId, item.enodeId, item.account, item.opType);
    }
}
