// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.20;

import "@openzeppelin/contracts/token/ERC20/ERC20.sol";

/// A sample company token with team budgets, for the explorer's tests and screenshots.
contract Coin is ERC20 {
    struct Team {
        string name;
        address lead;
        uint256 budget;
    }

    error OverBudget(uint256 asked, uint256 left);
    event Paid(address indexed by, address indexed to, uint256 amount, string purpose);

    Team[] private teams;

    constructor(string memory name_, string memory symbol_, uint256 supply) ERC20(name_, symbol_) {
        _mint(msg.sender, supply);
    }

    function decimals() public pure override returns (uint8) {
        return 2;
    }

    function addTeam(string calldata name_, address lead, uint256 budget) external {
        teams.push(Team(name_, lead, budget));
    }

    function team(uint256 number) external view returns (Team memory) {
        return teams[number];
    }

    function totalOf(address[] calldata accounts) external view returns (uint256 total) {
        for (uint256 i = 0; i < accounts.length; i++) total += balanceOf(accounts[i]);
    }

    function pay(uint256 number, address to, uint256 amount, string calldata purpose) external {
        if (amount > teams[number].budget) revert OverBudget(amount, teams[number].budget);
        teams[number].budget -= amount;
        _transfer(msg.sender, to, amount);
        emit Paid(msg.sender, to, amount, purpose);
    }

    function refuse(string calldata reason) external {
        teams.push(Team(reason, msg.sender, 0));
        revert(reason);
    }
}
