// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

contract Counter {
    event Counted(address indexed sender, uint256 value);

    uint256 public value;

    function add(uint256 amount) external {
        require(amount <= 100, "too much");
        value += amount;
        emit Counted(msg.sender, value);
    }
}
