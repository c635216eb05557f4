#include <server/rpc/simulation/transfer_log.hpp>

#include <common/base/hex.hpp>

namespace otento::rpc {

using namespace literals;

void TransferLog::on_enter(const evm::TraceEnter& frame) {
    frames_.push_back(logs_.size());
    // DELEGATECALL and CALLCODE report a value but do not move any ether.
    if (frame.kind == evm::CallKind::call || frame.kind == evm::CallKind::create ||
        frame.kind == evm::CallKind::create2) {
        add_transfer(frame.from, frame.to, frame.value);
    }
}

void TransferLog::on_exit(const evm::TraceExit& frame) {
    if (frame.status != evm::Status::success) {
        logs_.resize(frames_.back());
    }
    frames_.pop_back();
}

void TransferLog::on_self_destruct(const Address& account, const Address& beneficiary,
                                   const uint256& balance, int /*depth*/) {
    add_transfer(account, beneficiary, balance);
}

void TransferLog::on_log(const Address& address, std::span<const Hash> topics, BytesView data,
                         int /*depth*/) {
    logs_.push_back({address, {topics.begin(), topics.end()}, to_bytes(data)});
}

void TransferLog::add_transfer(const Address& from, const Address& to, const uint256& value) {
    static const Address ETHER = "0xeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeeee"_address;
    // keccak256("Transfer(address,address,uint256)")
    static const Hash TRANSFER =
        "0xddf252ad1be2c89b69c2b068fc378daa952ba7f163c4a11628f55a4df523b3ef"_hash;
    if (transfers_ && !value.is_zero()) {
        logs_.push_back({ETHER,
                         {TRANSFER, uint256::from(from).to_be(), uint256::from(to).to_be()},
                         to_bytes(value.to_be())});
    }
}

}  // namespace otento::rpc
