// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {Managed, same} from "./Managed.sol";

/// Stores each node's organisation and status by its public key (enode ID). Statuses: 0 none, 1 pending approval, 2 approved,
/// 3 deactivated, 4 blacklisted, 5 recovery pending.
contract NodeManager is Managed {
    struct Node {
        string enodeId;
        string ip;
        uint16 port;
        uint16 raftPort;
        string orgId;
        uint256 status;
    }

    Node[] private _nodes;
    mapping(bytes32 => uint256) private _unused;
    mapping(bytes32 => uint256) private _places;
    uint256 private _approved;

    event NodeProposed(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeApproved(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeDeactivated(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeActivated(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeBlacklisted(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeRecoveryInitiated(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);
    event NodeRecoveryCompleted(string _enodeId, string _ip, uint16 _port, uint16 _raftport, string _orgId);

    constructor(address upgradable) Managed(upgradable) {}

    function addNode(string memory enodeId, string memory ip, uint16 port, uint16 raftPort, string memory org, uint256 status)
        external onlyImplementation {
        Node storage made = _placed(keccak256(abi.encode(enodeId)));
        require(made.status == 0, "EnodeId already part of network.");
        made.enodeId = enodeId;
        made.ip = ip;
        made.port = port;
        made.raftPort = raftPort;
        made.orgId = org;
        _move(made, status);
    }

    /// Changes a node's status. Actions: 1 deactivate, 2 activate, 3 blacklist.
    function updateNodeStatus(string calldata enodeId, string calldata org, uint256 action) external onlyImplementation {
        Node storage found = _find(enodeId, org);
        uint256 status = found.status;
        require(status != 4 && status != 5, "Blacklisted node. Operation not allowed");
        require(action == 3 || (action == 1 && status == 2) || (action == 2 && status == 3), "Operation not allowed");
        _move(found, action == 1 ? 3 : action == 2 ? 2 : 4);
    }

    /// Changes a node's status for a vote or a recovery. Reverts unless the current status is `from`.
    function move(string calldata enodeId, string calldata org, uint256 from, uint256 to) external onlyImplementation {
        Node storage found = _find(enodeId, org);
        require(found.status == from, "Operation not allowed");
        _move(found, to);
    }

    function getNodeDetails(string calldata enodeId) external view returns (string memory _orgId, string memory _enodeId,
        string memory _ip, uint16 _port, uint16 _raftport, uint256 _nodeStatus) {
        uint256 place = _places[keccak256(abi.encode(enodeId))];
        return place == 0 ? ("", "", "", 0, 0, 0) : getNodeDetailsFromIndex(place - 1);
    }

    function getNodeDetailsFromIndex(uint256 place) public view returns (string memory _orgId, string memory _enodeId,
        string memory _ip, uint16 _port, uint16 _raftport, uint256 _nodeStatus) {
        Node storage found = _nodes[place];
        return (found.orgId, found.enodeId, found.ip, found.port, found.raftPort, found.status);
    }

    function getNumberOfNodes() external view returns (uint256) {
        return _nodes.length;
    }

    function connectionAllowed(string calldata enodeId) external view returns (bool) {
        uint256 place = _places[keccak256(abi.encode(enodeId))];
        return place != 0 && _nodes[place - 1].status == 2;
    }

    /// Returns the record for a hashed enode ID, and creates it if needed. The record of a withdrawn proposal is reused.
    function _placed(bytes32 name) private returns (Node storage) {
        if (_places[name] == 0) {
            _nodes.push();
            _places[name] = _nodes.length;
        }
        return _nodes[_places[name] - 1];
    }

    function _find(string calldata enodeId, string calldata org) private view returns (Node storage found) {
        uint256 place = _places[keccak256(abi.encode(enodeId))];
        require(place != 0 && _nodes[place - 1].status != 0, "Node does not exists");
        found = _nodes[place - 1];
        require(same(found.orgId, org), "Enode id passed does not belong to the organization.");
    }

    function _move(Node storage node, uint256 to) private {
        uint256 from = node.status;
        if (from == 2) {
            require(_approved > 1, "Operation not allowed: it is the last approved node, and nobody could connect any more");
            --_approved;
        }
        if (to == 2) ++_approved;
        node.status = to;
        (string memory id, string memory ip, uint16 port, uint16 raft, string memory org) =
            (node.enodeId, node.ip, node.port, node.raftPort, node.orgId);
        if (to == 1) emit NodeProposed(id, ip, port, raft, org);
        else if (to == 2 && from < 2) emit NodeApproved(id, ip, port, raft, org);
        else if (to == 2 && from == 3) emit NodeActivated(id, ip, port, raft, org);
        else if (to == 2) emit NodeRecoveryCompleted(id, ip, port, raft, org);
        else if (to == 4) emit NodeBlacklisted(id, ip, port, raft, org);
        else if (to == 5) emit NodeRecoveryInitiated(id, ip, port, raft, org);
        else emit NodeDeactivated(id, ip, port, raft, org);
    }
}
