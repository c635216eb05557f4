// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {AccountManager} from "./AccountManager.sol";
import {Switchboard, same} from "./Managed.sol";
import {NodeManager} from "./NodeManager.sol";
import {OrgManager} from "./OrgManager.sol";
import {RoleManager} from "./RoleManager.sol";
import {VoterManager} from "./VoterManager.sol";

/// Enforces who may change which permissions. Changes arrive through PermissionsInterface, which appends its caller's address to
/// the calldata. Revert reasons use GoQuorum's wording.
contract PermissionsImplementation {
    /// An account's record in AccountManager.
    struct Holder {
        string org;
        string role;
        uint256 status;
        bool admin;
    }

    Switchboard private _switchboard;
    OrgManager private _orgs;
    RoleManager private _roles;
    AccountManager private _accounts;
    VoterManager private _voters;
    NodeManager private _nodes;
    string private _adminOrg;
    string private _adminRole;
    string private _orgAdminRole;
    bool private _booted;

    event PermissionsInitialized(bool _networkBootStatus);

    constructor(address upgradable, address orgs, address roles, address accounts, address voters, address nodes) {
        _switchboard = Switchboard(upgradable);
        (_orgs, _roles, _accounts) = (OrgManager(orgs), RoleManager(roles), AccountManager(accounts));
        (_voters, _nodes) = (VoterManager(voters), NodeManager(nodes));
    }

    // --- Network setup

    function setPolicy(string memory org, string memory role, string memory orgRole) external {
        _enter(false);
        (_adminOrg, _adminRole, _orgAdminRole) = (org, role, orgRole);
    }

    function init(uint256 breadth, uint256 depth) external {
        _enter(false);
        _orgs.setUpOrg(_adminOrg, breadth, depth);
        _roles.addRole(_adminRole, _adminOrg, 3, true, true);
        _accounts.setDefaults(_adminRole, _orgAdminRole);
    }

    function addAdminNode(string memory enodeId, string memory ip, uint16 port, uint16 raftPort) external {
        _enter(false);
        _nodes.addNode(enodeId, ip, port, raftPort, _adminOrg, 2);
    }

    function addAdminAccount(address account) external {
        _enter(false);
        _voters.addVoter(_adminOrg, account);
        _accounts.assign(account, _adminOrg, _adminRole, 2, true);
    }

    function updateNetworkBootStatus() external returns (bool) {
        _enter(false);
        _booted = true;
        emit PermissionsInitialized(true);
        return true;
    }

    /// Takes over the policy of the previous implementation contract during an upgrade.
    function setMigrationPolicy(string memory org, string memory role, string memory orgRole, bool booted) external {
        require(msg.sender == address(_switchboard) && !_booted, "invalid caller");
        (_adminOrg, _adminRole, _orgAdminRole, _booted) = (org, role, orgRole, booted);
    }

    // --- Organisations

    function addOrg(string memory org, string memory enodeId, string memory ip, uint16 port, uint16 raftPort, address account) external {
        _checkName(org);
        _need(account != address(0) && bytes(enodeId).length != 0);
        _voters.propose(_networkAdmin(), org, enodeId, account, 1, "");
        _orgs.addOrg(org);
        _nodes.addNode(enodeId, ip, port, raftPort, org, 1);
        require(_holder(account).status == 0, "Account already in use in another organization");
        _accounts.assign(account, org, _orgAdminRole, 1, true);
    }

    function approveOrg(string memory org, string memory enodeId, string memory, uint16, uint16, address account) external {
        (bool agreed, ) = _voters.vote(_networkAdmin(), org, enodeId, account, 1);
        if (!agreed) return;
        _orgs.move(org, 1, 2);
        _roles.addRole(_orgAdminRole, org, 3, true, true);
        _nodes.move(enodeId, org, 1, 2);
        _accounts.assign(account, org, _orgAdminRole, 2, true);
        _accounts.setOrgAdmin(org, account);
    }

    function addSubOrg(string memory parent, string memory org, string memory enodeId, string memory ip, uint16 port, uint16 raftPort)
        external {
        _checkName(org);
        require(_orgs.checkOrgExists(parent), "Invalid parent org id");
        _orgAdmin(parent);
        string memory full = _orgs.addSubOrg(parent, org);
        if (bytes(enodeId).length != 0) _nodes.addNode(enodeId, ip, port, raftPort, full, 2);
    }

    function updateOrgStatus(string memory org, uint256 action) external {
        address caller = _networkAdmin();
        _allow((action == 1 || action == 2) && !same(org, _adminOrg));
        _voters.propose(caller, org, "", address(0), action + 1, "");
        _orgs.move(org, 2 * action, 2 * action + 1);
    }

    function approveOrgStatus(string memory org, uint256 action) external {
        address caller = _networkAdmin();
        _allow(action == 1 || action == 2);
        (bool agreed, ) = _voters.vote(caller, org, "", address(0), action + 1);
        if (agreed) _orgs.move(org, 2 * action + 1, action == 1 ? 4 : 2);
    }

    // --- Nodes

    function addNode(string memory org, string memory enodeId, string memory ip, uint16 port, uint16 raftPort) external {
        _need(bytes(enodeId).length != 0);
        _orgAdmin(org);
        _nodes.addNode(enodeId, ip, port, raftPort, org, 2);
    }

    function updateNodeStatus(string memory org, string memory enodeId, string memory, uint16, uint16, uint256 action) external {
        _orgAdmin(org);
        _nodes.updateNodeStatus(enodeId, org, action);
    }

    function startBlacklistedNodeRecovery(string memory org, string memory enodeId, string memory, uint16, uint16) external {
        _voters.propose(_networkAdmin(), org, enodeId, address(0), 5, "");
        _exists(org);
        _nodes.move(enodeId, org, 4, 5);
    }

    function approveBlacklistedNodeRecovery(string memory org, string memory enodeId, string memory, uint16, uint16) external {
        (bool agreed, ) = _voters.vote(_networkAdmin(), org, enodeId, address(0), 5);
        if (agreed) _nodes.move(enodeId, org, 5, 2);
    }

    // --- Roles

    function addNewRole(string memory role, string memory org, uint256 access, bool voter, bool admin) external {
        _need(bytes(role).length != 0 && access < 8);
        _orgAdmin(org);
        _allow(!_isAdminRole(role));
        _roles.addRole(role, org, access, voter, admin);
    }

    function removeRole(string memory role, string memory org) external {
        _orgAdmin(org);
        require(!_isAdminRole(role), "Admin role cannot be removed");
        _roles.removeRole(role, org);
    }

    // --- Accounts

    /// Proposes an administrator role for an account. An account that already has a role stays unchanged until the vote passes.
    function assignAdminRole(string memory org, address account, string memory role) external {
        _need(account != address(0));
        address caller = _networkAdmin();
        _exists(org);
        _allow(_isAdminRole(role) && _orgs.checkOrgActive(org) && (!same(role, _adminRole) || same(org, _adminOrg)));
        _voters.propose(caller, org, "", account, 4, role);
        Holder memory now_ = _holder(account);
        if (now_.status == 0) {
            _accounts.assign(account, org, role, 1, true);
            return;
        }
        _checkAccount(org, now_);
        require(now_.status != 2 || !same(now_.role, role), "Account already org admin for the org");
    }

    function approveAdminRole(string memory org, address account) external {
        address caller = _networkAdmin();
        Holder memory former = _holder(account);
        require(former.status != 0, "Invalid account id");
        (bool agreed, string memory role) = _voters.vote(caller, org, "", account, 4);
        if (!agreed) return;
        _checkAccount(org, former);
        _roles.hold(account, "", "", "");
        if (same(role, _adminRole)) {
            _voters.addVoter(_adminOrg, account);
        } else {
            if (former.status == 2 && same(former.role, _adminRole)) _voters.deleteVoter(account);
            _accounts.setOrgAdmin(org, account);
        }
        _accounts.assign(account, org, role, 2, true);
    }

    function assignAccountRole(address account, string memory org, string memory role) external {
        _need(account != address(0) && bytes(role).length != 0);
        address caller = _orgAdmin(org);
        require(!_isAdminRole(role), "Invalid role");
        Holder memory former = _holder(account);
        if (former.status != 0) _checkAccount(org, former);
        if (former.status == 2 && _isAdminRole(former.role)) {
            _allow(caller == account);  // Only the administrator itself may give up its role here.
            if (same(former.role, _adminRole)) _voters.deleteVoter(account);
        }
        bool admin = _roles.hold(account, role, org, _orgs.getUltimateParent(org));
        _accounts.assign(account, org, role, former.status == 4 ? 4 : 2, admin);
    }

    function updateAccountStatus(string memory org, address account, uint256 action) external {
        _orgAdmin(org);
        _accounts.updateAccountStatus(org, account, action);
    }

    function startBlacklistedAccountRecovery(string memory org, address account) external {
        _voters.propose(_networkAdmin(), org, "", account, 6, "");
        _exists(org);
        _accounts.move(org, account, 5, 7);
    }

    function approveBlacklistedAccountRecovery(string memory org, address account) external {
        (bool agreed, ) = _voters.vote(_networkAdmin(), org, "", account, 6);
        if (agreed) _accounts.move(org, account, 7, 2);
    }

    // --- Votes

    /// Withdraws the pending proposal and undoes the status changes that it made.
    function withdrawPendingOp() external {
        (string memory org, string memory enodeId, address account, uint256 kind) = _voters.withdraw(_networkAdmin());
        if (kind == 1) {
            _orgs.move(org, 1, 0);
            _nodes.move(enodeId, org, 1, 0);
            _accounts.move(org, account, 1, 0);
        } else if (kind <= 3) {
            _orgs.move(org, 2 * kind - 1, 2 * kind - 2);
        } else if (kind == 4) {
            if (_holder(account).status == 1) _accounts.move(org, account, 1, 0);
        } else if (kind == 5) {
            _nodes.move(enodeId, org, 5, 4);
        } else {
            _accounts.move(org, account, 7, 5);
        }
    }

    function getPendingOp(string memory org) external view returns (string memory, string memory, address, uint256) {
        return _voters.getPendingOpDetails(org);
    }

    // --- Queries

    function getNetworkBootStatus() external view returns (bool) {
        return _booted;
    }

    function getPolicyDetails() external view returns (string memory, string memory, string memory, bool) {
        return (_adminOrg, _adminRole, _orgAdminRole, _booted);
    }

    function isNetworkAdmin(address account) public view returns (bool) {
        Holder memory found = _holder(account);
        return found.status == 2 && same(found.role, _adminRole) && same(found.org, _adminOrg);
    }

    /// Returns whether the account is an active administrator of `org` or of its top-level organisation.
    function isOrgAdmin(address account, string memory org) public view returns (bool) {
        Holder memory found = _holder(account);
        return found.status == 2 && found.admin && (same(found.org, org) || same(found.org, _orgs.getUltimateParent(org)));
    }

    /// Returns whether the account can be given a role in `org`: it must be unassigned or already belong to `org`.
    function validateAccount(address account, string memory org) external view returns (bool) {
        Holder memory found = _holder(account);
        return found.status == 0 || same(found.org, org);
    }

    function connectionAllowed(string memory enodeId, string memory, uint16) external view returns (bool) {
        return _nodes.connectionAllowed(enodeId);
    }

    function transactionAllowed(address sender, address target, uint256, uint256, uint256, bytes calldata payload) external view returns (bool) {
        Holder memory found = _holder(sender);
        if (found.status != 2 || !_orgs.checkOrgActive(found.org)) return false;
        uint256 kind = target == address(0) ? 2 : payload.length != 0 ? 3 : 1;
        return _isAdminRole(found.role) || _roles.transactionAllowed(found.role, found.org, _orgs.getUltimateParent(found.org), kind);
    }

    // --- Shared checks

    /// Returns the address that called the interface contract. Reverts if the call bypassed it or the boot status is not `booted`.
    function _enter(bool booted) private view returns (address sender) {
        require(msg.sender == _switchboard.getPermInterface(), "can be called by interface contract only");
        require(_booted == booted, "Incorrect network boot status");
        assembly { sender := div(calldataload(sub(calldatasize(), 20)), 0x1000000000000000000000000) }
    }

    function _networkAdmin() private view returns (address caller) {
        caller = _enter(true);
        require(isNetworkAdmin(caller), "Operation can be performed by network admin only. Account not a network admin.");
    }

    /// Returns the caller. Reverts unless `org` exists and is active, and the caller administers it.
    function _orgAdmin(string memory org) private view returns (address caller) {
        caller = _enter(true);
        _exists(org);
        require(isOrgAdmin(caller, org), "Operation can be performed by org admin only. Account not a org admin.");
        _allow(_orgs.checkOrgActive(org));
    }

    function _isAdminRole(string memory role) private view returns (bool) {
        return same(role, _adminRole) || same(role, _orgAdminRole);
    }

    function _exists(string memory org) private view {
        require(_orgs.checkOrgExists(org), "Org does not exists");
    }

    function _holder(address account) private view returns (Holder memory found) {
        (, found.org, found.role, found.status, found.admin) = _accounts.getAccountDetails(account);
    }

    function _checkAccount(string memory org, Holder memory account) private pure {
        require(same(account.org, org), "Account already in use in another organization");
        require(account.status != 5 && account.status != 7, "Blacklisted account. Operation not allowed");
    }

    function _need(bool given) private pure {
        require(given, "Invalid input");
    }

    function _allow(bool allowed) private pure {
        require(allowed, "Operation not allowed");
    }

    function _checkName(string memory org) private pure {
        bytes memory name = bytes(org);
        _need(name.length != 0);
        for (uint256 i = 0; i < name.length; ++i) {
            bytes1 c = name[i];
            require((c >= "a" && c <= "z") || (c >= "A" && c <= "Z") || (c >= "0" && c <= "9") || c == "_" || c == "-",
                "Org id cannot contain special characters");
        }
    }
}
