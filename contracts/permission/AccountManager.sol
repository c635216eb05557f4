// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {Managed, same} from "./Managed.sol";

/// Stores each account's organisation, role and status. Statuses: 0 none, 1 pending approval, 2 active, 4 suspended,
/// 5 blacklisted, 6 former organisation administrator, 7 recovery pending.
contract AccountManager is Managed {
    struct Account {
        address account;
        string orgId;
        string role;
        uint256 status;
        bool orgAdmin;
    }

    Account[] private _accounts;
    mapping(address => uint256) private _places;
    uint256 private _unused;
    string private _adminRole;
    string private _orgAdminRole;
    mapping(bytes32 => address) private _orgAdmins;

    event AccountAccessModified(address _account, string _orgId, string _roleId, bool _orgAdmin, uint256 _status);
    event AccountAccessRevoked(address _account, string _orgId, string _roleId, bool _orgAdmin);
    event AccountStatusChanged(address _account, string _orgId, uint256 _status);

    constructor(address upgradable) Managed(upgradable) {}

    function setDefaults(string calldata adminRole, string calldata orgAdminRole) external onlyImplementation {
        (_adminRole, _orgAdminRole) = (adminRole, orgAdminRole);
    }

    function assign(address account, string calldata org, string calldata role, uint256 status, bool admin) external onlyImplementation {
        if (_places[account] == 0) {
            _accounts.push();
            _places[account] = _accounts.length;
        }
        Account storage assigned = _accounts[_places[account] - 1];
        (assigned.account, assigned.orgId, assigned.role) = (account, org, role);
        (assigned.status, assigned.orgAdmin) = (status, admin);
        emit AccountAccessModified(account, org, role, admin, status);
    }

    /// Records the organisation's administrator. Only one account may hold that role, so the previous one gets status 6 if it is
    /// still active in it.
    function setOrgAdmin(string calldata org, address account) external onlyImplementation {
        bytes32 name = keccak256(abi.encode(org));
        address before = _orgAdmins[name];
        _orgAdmins[name] = account;
        if (before == address(0) || before == account) return;
        Account storage former = _accounts[_places[before] - 1];
        if (former.status == 2 && same(former.role, _orgAdminRole) && same(former.orgId, org)) {
            (former.status, former.orgAdmin) = (6, false);
            emit AccountAccessModified(before, org, former.role, false, 6);
        }
    }

    /// Changes an account's status. Actions: 1 suspend, 2 activate, 3 blacklist.
    function updateAccountStatus(string calldata org, address account, uint256 action) external onlyImplementation {
        Account storage found = _find(org, account);
        uint256 status = found.status;
        require(status != 5 && status != 7, "Blacklisted account. Operation not allowed");
        bool admin = status == 2 && (same(found.role, _adminRole) || same(found.role, _orgAdminRole));
        require(!admin && (action == 3 || (action == 1 && status == 2) || (action == 2 && status == 4)), "Operation not allowed");
        _move(found, action == 1 ? 4 : action == 2 ? 2 : 5);
    }

    /// Changes an account's status for a vote or a recovery. Reverts unless the current status is `from`.
    function move(string calldata org, address account, uint256 from, uint256 to) external onlyImplementation {
        Account storage found = _find(org, account);
        require(found.status == from, "Operation not allowed");
        if (to == 0) emit AccountAccessRevoked(account, org, found.role, found.orgAdmin);
        _move(found, to);
    }

    function getAccountDetails(address account) external view returns (address, string memory, string memory, uint256, bool) {
        uint256 place = _places[account];
        if (place == 0 || _accounts[place - 1].status == 0) return (account, "NONE", "", 0, false);
        return getAccountDetailsFromIndex(place - 1);
    }

    function getAccountDetailsFromIndex(uint256 place) public view returns (address, string memory, string memory, uint256, bool) {
        Account storage found = _accounts[place];
        return (found.account, found.orgId, found.role, found.status, found.orgAdmin);
    }

    function getNumberOfAccounts() external view returns (uint256) {
        return _accounts.length;
    }

    function _find(string calldata org, address account) private view returns (Account storage found) {
        uint256 place = _places[account];
        require(place != 0 && _accounts[place - 1].status != 0, "Account does not exists");
        found = _accounts[place - 1];
        require(same(found.orgId, org), "Account does not belong to this org");
    }

    function _move(Account storage account, uint256 status) private {
        account.status = status;
        emit AccountStatusChanged(account.account, account.orgId, status);
    }
}
