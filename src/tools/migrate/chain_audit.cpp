#include <tools/migrate/chain_audit.hpp>

#include <common/base/hex.hpp>
#include <ledger/execution/execute_block.hpp>

#include <fmt/core.h>

namespace otento::migrate {
namespace {

std::optional<std::string> body_error(const types::Block& block) {
    std::vector<Bytes> encoded;
    encoded.reserve(block.transactions.size());
    for (const types::Transaction& tx : block.transactions) {
        encoded.push_back(types::encode_transaction(tx));
    }
    const auto checked =
        execution::check_body(block, std::vector<BytesView>(encoded.begin(), encoded.end()));
    if (checked) {
        return std::nullopt;
    }
    return fmt::format("the body does not match the header: {}: {}",
                       to_string(checked.error().error), checked.error().detail);
}

}  // namespace

BlockFindings ChainAudit::check(const types::Block& block) {
    BlockFindings out;
    if (auto error = body_error(block)) {
        out.errors.push_back(*std::move(error));
    }
    const uint64_t number = block.header.number;
    const Hash hash = types::header_hash(block.header);
    const auto prefix = FixedBytes<8>::from(BytesView(hash).first(8));
    if (prefixes_.empty()) {
        first_ = number;
    } else if (const uint64_t head = first_ + (prefixes_.size() - 1); number <= head) {
        out.repeated = number >= first_ && prefixes_[number - first_] == prefix;
        if (!out.repeated) {
            out.errors.push_back(
                number >= first_
                    ? "a block earlier in the input has the same number and another hash"
                    : fmt::format("the block is out of order: it follows block {}", head));
        }
        return out;
    } else if (number != head + 1) {
        out.errors.push_back(fmt::format("blocks {} to {} are missing from the audited input",
                                         head + 1, number - 1));
        first_ = number;
        prefixes_.clear();
    } else if (block.header.parent_hash != head_hash_) {
        out.errors.push_back(
            fmt::format("this block's parent hash is {}, but block {} has the hash {}",
                        to_hex0x(block.header.parent_hash), head, to_hex0x(head_hash_)));
    }
    prefixes_.push_back(prefix);
    head_hash_ = hash;
    return out;
}

}  // namespace otento::migrate
