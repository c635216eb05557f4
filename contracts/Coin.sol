// SPDX-License-Identifier: Apache-2.0
pragma solidity 0.8.30;

import {AccessControl} from "@openzeppelin/contracts/access/AccessControl.sol";
import {ERC20} from "@openzeppelin/contracts/token/ERC20/ERC20.sol";
import {ERC20Pausable} from "@openzeppelin/contracts/token/ERC20/extensions/ERC20Pausable.sol";

/// A company's ERC-20 coin. An account with a bonus allowance may also give bonuses, which mint coins for a colleague and record
/// the hash of a public message. The contract never reads the block time: an administrator starts each allowance period.
contract Coin is ERC20Pausable, AccessControl {
    bytes32 public constant MINTER_ROLE = keccak256("MINTER_ROLE");
    bytes32 public constant BURNER_ROLE = keccak256("BURNER_ROLE");
    bytes32 public constant PAUSER_ROLE = keccak256("PAUSER_ROLE");
    bytes32 public constant GRANTER_ROLE = keccak256("GRANTER_ROLE");

    struct Allowance {
        uint64 period;
        uint192 left;
    }

    /// The current allowance period. Allowances granted in earlier periods have expired.
    uint64 public period = 1;
    mapping(bytes32 ref => bool) public isUsed;
    mapping(address giver => Allowance) private _allowances;
    /// The amount that an account without MINTER_ROLE may still mint.
    mapping(address minter => uint256) public mintAllowance;
    uint8 private immutable _places;

    event Reference(bytes32 indexed ref);
    event Bonus(address indexed from, address indexed to, bytes32 indexed category, uint256 value, bytes32 messageHash);
    event AllowanceGranted(uint64 indexed period, address indexed giver, uint256 value);
    event PeriodBegun(uint64 indexed period);
    event MintAllowanceSet(address indexed minter, uint256 value);

    error ReferenceUsed(bytes32 ref);
    error AllowanceExceeded(address giver, uint256 left, uint256 wanted);
    error BonusToOneself(address giver);
    error UnequalLists(uint256 givers, uint256 values);

    constructor(string memory name_, string memory symbol_, uint8 places_) ERC20(name_, symbol_) {
        _places = places_;
        _grantRole(DEFAULT_ADMIN_ROLE, msg.sender);
        _grantRole(MINTER_ROLE, msg.sender);
        _grantRole(BURNER_ROLE, msg.sender);
        _grantRole(PAUSER_ROLE, msg.sender);
        _grantRole(GRANTER_ROLE, msg.sender);
    }

    function decimals() public view override returns (uint8) {
        return _places;
    }

    /// Transfers coins. Each `ref` is accepted only once, so a duplicate reverts.
    function transferWithRef(address to, uint256 value, bytes32 ref) external returns (bool) {
        _use(ref);
        _transfer(msg.sender, to, value);
        return true;
    }

    function giveBonus(address to, uint256 value, bytes32 category, bytes32 messageHash) external {
        if (to == msg.sender) revert BonusToOneself(msg.sender);
        uint256 left = bonusAllowance(msg.sender);
        if (value > left) revert AllowanceExceeded(msg.sender, left, value);
        _allowances[msg.sender].left = uint192(left - value);
        _mint(to, value);
        emit Bonus(msg.sender, to, category, value, messageHash);
    }

    /// Returns the amount that `giver` may still give as bonuses in the current period.
    function bonusAllowance(address giver) public view returns (uint256) {
        Allowance storage allowance_ = _allowances[giver];
        return allowance_.period == period ? allowance_.left : 0;
    }

    /// Sets each giver's bonus allowance for the current period, replacing any unused remainder.
    function grantAllowances(address[] calldata givers, uint256[] calldata values) external onlyRole(GRANTER_ROLE) {
        if (givers.length != values.length) revert UnequalLists(givers.length, values.length);
        uint64 now_ = period;
        for (uint256 i = 0; i < givers.length; ++i) {
            require(values[i] <= type(uint192).max);
            _allowances[givers[i]] = Allowance(now_, uint192(values[i]));
            emit AllowanceGranted(now_, givers[i], values[i]);
        }
    }

    function beginPeriod() external onlyRole(GRANTER_ROLE) {
        emit PeriodBegun(++period);
    }

    /// Lets an account without MINTER_ROLE mint up to `value` in total, replacing any unused remainder.
    function setMintAllowance(address minter, uint256 value) external onlyRole(MINTER_ROLE) {
        mintAllowance[minter] = value;
        emit MintAllowanceSet(minter, value);
    }

    /// Creates coins. The caller needs MINTER_ROLE, or a mint allowance that covers `value`.
    function mint(address to, uint256 value, bytes32 ref) external {
        uint256 left = mintAllowance[msg.sender];
        if (value != 0 && value <= left) {
            mintAllowance[msg.sender] = left - value;
        } else {
            _checkRole(MINTER_ROLE);
        }
        _use(ref);
        _mint(to, value);
    }

    function burn(address from, uint256 value, bytes32 ref) external onlyRole(BURNER_ROLE) {
        _use(ref);
        _burn(from, value);
    }

    function pause() external onlyRole(PAUSER_ROLE) {
        _pause();
    }

    function unpause() external onlyRole(PAUSER_ROLE) {
        _unpause();
    }

    function _use(bytes32 ref) private {
        if (isUsed[ref]) revert ReferenceUsed(ref);
        isUsed[ref] = true;
        emit Reference(ref);
    }
}
