// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

interface Switchboard {
    function getPermImpl() external view returns (address);
    function getPermInterface() external view returns (address);
}

function same(string memory a, string memory b) pure returns (bool) {
    return keccak256(bytes(a)) == keccak256(bytes(b));
}

/// Base of the contracts that store permission records. Only the implementation contract may change the records.
///
/// Their storage layout matches GoQuorum's contracts, so that a node reads both in the same way. Do not move any state variable.
abstract contract Managed {
    Switchboard private _switchboard;

    constructor(address upgradable) {
        _switchboard = Switchboard(upgradable);
    }

    modifier onlyImplementation() {
        require(msg.sender == _switchboard.getPermImpl(), "invalid caller");
        _;
    }
}
