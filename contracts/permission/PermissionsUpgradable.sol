// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

interface Facade {
    function setPermImplementation(address implementation) external;
}

interface Policy {
    function getPolicyDetails() external view returns (string memory, string memory, string memory, bool);
    function setMigrationPolicy(string calldata org, string calldata role, string calldata orgRole, bool booted) external;
}

/// Stores the address of the current implementation contract. The guardian, if one is set, can replace the implementation.
contract PermissionsUpgradable {
    address private _guardian;
    address private _implementation;
    address private _interface;

    constructor(address guardian) {
        _guardian = guardian;
    }

    /// Links the interface and the implementation. Runs only once and does not check the caller, so the deployer must call it first.
    function init(address facade, address implementation) external {
        require(_interface == address(0), "can be executed only once");
        _interface = facade;
        _implementation = implementation;
        Facade(facade).setPermImplementation(implementation);
    }

    function confirmImplChange(address implementation) external {
        require(msg.sender == _guardian, "invalid caller");
        (string memory org, string memory role, string memory orgRole, bool booted) = Policy(_implementation).getPolicyDetails();
        Policy(implementation).setMigrationPolicy(org, role, orgRole, booted);
        _implementation = implementation;
        Facade(_interface).setPermImplementation(implementation);
    }

    function getGuardian() external view returns (address) {
        return _guardian;
    }

    function getPermImpl() external view returns (address) {
        return _implementation;
    }

    function getPermInterface() external view returns (address) {
        return _interface;
    }
}
