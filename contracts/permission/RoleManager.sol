// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {Managed} from "./Managed.sol";

/// Stores each organisation's roles and the accounts that hold them. Access levels: 0 read only, 1 transfer, 2 deploy, 3 full,
/// 4 call, 5 transfer and call, 6 transfer and deploy, 7 call and deploy.
contract RoleManager is Managed {
    struct Role {
        string roleId;
        string orgId;
        uint256 baseAccess;
        bool isVoter;
        bool isAdmin;
        bool active;
    }

    Role[] private _roles;
    mapping(bytes32 => uint256) private _places;
    uint256 private _unused;
    mapping(address account => uint256 place) private _held;
    mapping(uint256 place => uint256 accounts) private _holders;

    event RoleCreated(string _roleId, string _orgId, uint256 _baseAccess, bool _isVoter, bool _isAdmin);
    event RoleRevoked(string _roleId, string _orgId);

    constructor(address upgradable) Managed(upgradable) {}

    function addRole(string calldata role, string calldata org, uint256 access, bool voter, bool admin) external onlyImplementation {
        bytes32 name = keccak256(abi.encode(role, org));
        require(_places[name] == 0, "Role exists for the org");
        _roles.push(Role(role, org, access, voter, admin, true));
        _places[name] = _roles.length;
        emit RoleCreated(role, org, access, voter, admin);
    }

    function removeRole(string calldata role, string calldata org) external onlyImplementation {
        uint256 place = _places[keccak256(abi.encode(role, org))];
        require(place != 0, "Invalid role");
        require(_roles[place - 1].active, "Role is already inactive");
        require(_holders[place] == 0, "Accounts linked to the role. Cannot be removed");
        _roles[place - 1].active = false;
        emit RoleRevoked(role, org);
    }

    /// Replaces the account's role, and returns whether the new role is an administrator role. An empty `role` clears it.
    function hold(address account, string calldata role, string calldata org, string calldata above)
        external onlyImplementation returns (bool) {
        uint256 place = bytes(role).length == 0 ? 0 : _find(role, org, above);
        require(place != 0 || bytes(role).length == 0, "Invalid role");
        if (_held[account] != 0) --_holders[_held[account]];
        if (place != 0) ++_holders[place];
        _held[account] = place;
        return place != 0 && _roles[place - 1].isAdmin;
    }

    function getRoleDetails(string calldata role, string calldata org) external view
        returns (string memory roleId, string memory orgId, uint256 accessType, bool voter, bool admin, bool active) {
        uint256 place = _places[keccak256(abi.encode(role, org))];
        return place == 0 ? (role, "", 0, false, false, false) : getRoleDetailsFromIndex(place - 1);
    }

    function getRoleDetailsFromIndex(uint256 place) public view
        returns (string memory roleId, string memory orgId, uint256 accessType, bool voter, bool admin, bool active) {
        Role storage role = _roles[place];
        return (role.roleId, role.orgId, role.baseAccess, role.isVoter, role.isAdmin, role.active);
    }

    function getNumberOfRoles() external view returns (uint256) {
        return _roles.length;
    }

    function roleExists(string calldata role, string calldata org, string calldata above) external view returns (bool) {
        return _find(role, org, above) != 0;
    }

    /// Returns whether the role permits a kind of transaction.
    /// @param kind  1: transfer, 2: deployment, 3: call.
    function transactionAllowed(string calldata role, string calldata org, string calldata above, uint256 kind)
        external view returns (bool) {
        uint256 place = _find(role, org, above);
        if (place == 0) return false;
        if (_roles[place - 1].isAdmin) return true;
        uint256 access = _roles[place - 1].baseAccess;
        return access == 3
            || (kind == 1 && (access == 1 || access == 5 || access == 6))
            || (kind == 2 && (access == 2 || access == 6 || access == 7))
            || (kind == 3 && (access == 4 || access == 5 || access == 7));
    }

    /// Returns the 1-based index of the active role in `org`, or else in its top-level organisation `above`. Returns 0 if neither has it.
    function _find(string calldata role, string calldata org, string calldata above) private view returns (uint256 place) {
        place = _places[keccak256(abi.encode(role, org))];
        if (place == 0 || !_roles[place - 1].active) place = _places[keccak256(abi.encode(role, above))];
        if (place != 0 && !_roles[place - 1].active) place = 0;
    }
}
