// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

/// The fixed address that clients call. Forwards calls to the current implementation contract, and appends the caller's address
/// to the calldata.
contract PermissionsInterface {
    address private _implementation;
    address private _upgradable;

    constructor(address upgradable) {
        _upgradable = upgradable;
    }

    function setPermImplementation(address implementation) external {
        require(msg.sender == _upgradable, "invalid caller");
        _implementation = implementation;
    }

    function getPermissionsImpl() external view returns (address) {
        return _implementation;
    }

    fallback() external {
        address implementation = _implementation;
        assembly {
            let size := calldatasize()
            calldatacopy(0, 0, size)
            mstore(size, mul(caller(), 0x1000000000000000000000000))
            let done := call(gas(), implementation, 0, 0, add(size, 20), 0, 0)
            returndatacopy(0, 0, returndatasize())
            if iszero(done) { revert(0, returndatasize()) }
            return(0, returndatasize())
        }
    }
}
