// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {Managed} from "./Managed.sol";

/// Stores organisations and their sub-organisations. Statuses: 0 none, 1 proposed, 2 approved, 3 suspension pending,
/// 4 suspended, 5 reactivation pending.
contract OrgManager is Managed {
    struct Org {
        string orgId;
        uint256 status;
        string parentId;
        string fullOrgId;
        string ultParent;
        uint256 pindex;
        uint256 level;
        uint256[] subOrgIndexList;
    }

    uint256 private _unused;
    uint256 private _depth;
    uint256 private _breadth;
    Org[] private _orgs;
    mapping(bytes32 => uint256) private _places;

    event OrgApproved(string _orgId, string _porgId, string _ultParent, uint256 _level, uint256 _status);
    event OrgPendingApproval(string _orgId, string _porgId, string _ultParent, uint256 _level, uint256 _status);
    event OrgSuspended(string _orgId, string _porgId, string _ultParent, uint256 _level);
    event OrgSuspensionRevoked(string _orgId, string _porgId, string _ultParent, uint256 _level);

    constructor(address upgradable) Managed(upgradable) {}

    function setUpOrg(string calldata org, uint256 breadth, uint256 depth) external onlyImplementation {
        (_breadth, _depth) = (breadth, depth);
        _tell(_add(org, org, "", 2));
    }

    function addOrg(string calldata org) external onlyImplementation {
        _tell(_add(org, org, "", 1));
    }

    /// Adds an approved sub-organisation and returns its full ID, `parent.org`.
    function addSubOrg(string calldata parent, string calldata org) external onlyImplementation returns (string memory full) {
        full = string(abi.encodePacked(parent, ".", org));
        require(!checkOrgExists(full), "Org already exists");
        uint256 above = _place(parent);
        require(_orgs[above].level < _depth, "Max depth for sub orgs reached");
        require(_orgs[above].subOrgIndexList.length < _breadth, "Max breadth for sub orgs reached");
        Org storage made = _add(full, org, parent, 2);
        made.pindex = above;
        made.level = _orgs[above].level + 1;
        made.ultParent = _orgs[above].ultParent;
        _orgs[above].subOrgIndexList.push(_place(full));
        _tell(made);
    }

    /// Changes the status of a top-level organisation. Reverts unless the current status is `from`.
    function move(string calldata org, uint256 from, uint256 to) external onlyImplementation {
        require(checkOrgExists(org), "Org does not exists");
        Org storage moved = _orgs[_place(org)];
        require(moved.level == 1, "Org is not a master org");
        require(moved.status == from, "Operation not allowed");
        moved.status = to;
        if (from == 5 && to == 2) emit OrgSuspensionRevoked(moved.orgId, moved.parentId, moved.ultParent, moved.level);
        else _tell(moved);
    }

    function getOrgInfo(uint256 place) external view returns (string memory, string memory, string memory, uint256, uint256) {
        Org storage org = _orgs[place];
        return (org.orgId, org.parentId, org.ultParent, org.level, org.status);
    }

    function getOrgDetails(string calldata org) external view returns (string memory, string memory, string memory, uint256, uint256) {
        if (!checkOrgExists(org)) return (org, "", "", 0, 0);
        Org storage found = _orgs[_place(org)];
        return (found.orgId, found.parentId, found.ultParent, found.level, found.status);
    }

    function getSubOrgIndexes(string calldata org) external view returns (uint256[] memory) {
        require(checkOrgExists(org), "Org does not exists");
        return _orgs[_place(org)].subOrgIndexList;
    }

    function getNumberOfOrgs() external view returns (uint256) {
        return _orgs.length;
    }

    /// Returns the ID of the top-level organisation of `org`, or an empty string if `org` does not exist.
    function getUltimateParent(string calldata org) external view returns (string memory) {
        return checkOrgExists(org) ? _orgs[_place(org)].ultParent : "";
    }

    function checkOrgStatus(string calldata org, uint256 status) external view returns (bool) {
        return checkOrgExists(org) && _orgs[_place(org)].status == status;
    }

    /// Returns whether `org` and its top-level organisation are both active. A pending suspension still counts as active.
    function checkOrgActive(string calldata org) external view returns (bool) {
        if (!checkOrgExists(org)) return false;
        Org storage found = _orgs[_place(org)];
        uint256 above = _orgs[_place(found.ultParent)].status;
        return (found.status == 2 || found.status == 3) && (above == 2 || above == 3);
    }

    function checkOrgExists(string memory org) public view returns (bool) {
        uint256 place = _places[keccak256(bytes(org))];
        return place != 0 && _orgs[place - 1].status != 0;
    }

    function _place(string memory org) private view returns (uint256) {
        return _places[keccak256(bytes(org))] - 1;
    }

    /// Creates an organisation's record. Reuses the record of a withdrawn proposal with the same full ID.
    function _add(string memory full, string memory org, string memory parent, uint256 status) private returns (Org storage made) {
        require(!checkOrgExists(full), "Org already exists");
        bytes32 name = keccak256(bytes(full));
        if (_places[name] == 0) {
            _orgs.push();
            _places[name] = _orgs.length;
        }
        made = _orgs[_places[name] - 1];
        (made.orgId, made.fullOrgId, made.parentId, made.ultParent) = (org, full, parent, full);
        (made.status, made.level) = (status, 1);
    }

    function _tell(Org storage org) private {
        if (org.status == 2) emit OrgApproved(org.orgId, org.parentId, org.ultParent, org.level, 2);
        else if (org.status == 4) emit OrgSuspended(org.orgId, org.parentId, org.ultParent, org.level);
        else emit OrgPendingApproval(org.orgId, org.parentId, org.ultParent, org.level, org.status);
    }
}
