// A chain of synthetic headers in a real database, for tests and benchmarks that need many blocks.
#pragma once

#include <ledger/chain/chain.hpp>
#include <ledger/chain/stored_view.hpp>

#include <memory>
#include <string>
#include <vector>

namespace otento::attestor::testing {

/// Stores linked headers without executing anything. Its views have no state.
class HeaderChain {
  public:
    explicit HeaderChain(const std::string& path) {
        chain::ChainOptions options;
        options.path = path;
        options.document.emplace();
        source_ = chain::ViewSource::open(options).value();
    }

    /// Appends headers up to a total of `size`. Chains with different `salt` differ from here on.
    void grow(uint64_t size, uint64_t salt = 0) {
        constexpr uint64_t HEADERS_PER_BATCH = 4096;
        while (hashes.size() < size) {
            database::WriteBatch batch = source_->kv->batch();
            for (uint64_t i = 0; i < HEADERS_PER_BATCH && hashes.size() < size; ++i) {
                chain::Block block;
                block.header.gas_limit = salt;
                link(block.header);
                source_->blocks.stage_header(batch, block.header);
                head_.block = std::make_shared<const chain::Block>(std::move(block));
            }
            write(batch);
        }
    }

    /// Appends a copy of `executed` with its body and receipts.
    void append(chain::ExecutedBlock executed) {
        chain::Block block = *executed.block;
        link(block.header);
        executed.hash = hashes.back();
        executed.block = std::make_shared<const chain::Block>(std::move(block));
        database::WriteBatch batch = source_->kv->batch();
        source_->blocks.stage_block(batch, executed, types::encode_block(*executed.block));
        write(batch);
        head_ = std::move(executed);
    }

    /// Replaces the stored header of the same number, without changing its neighbours.
    void overwrite(const chain::Header& header) {
        database::WriteBatch batch = source_->kv->batch();
        source_->blocks.stage_header(batch, header);
        write(batch);
    }

    [[nodiscard]] std::shared_ptr<const chain::ChainView> view() const {
        auto head = std::make_shared<chain::ExecutedBlock>(head_);
        head->hash = hashes.back();
        return std::make_shared<const chain::StoredView>(source_, std::move(head), nullptr, 0, 0);
    }
    [[nodiscard]] chain::ViewSource& source() { return *source_; }

    std::vector<Hash> hashes;

  private:
    void link(chain::Header& header) {
        header.number = hashes.size();
        header.parent_hash = hashes.empty() ? Hash{} : hashes.back();
        hashes.push_back(types::header_hash(header));
    }
    void write(database::WriteBatch& batch) {
        const auto written = source_->kv->commit(batch);
        ASSERT(written);
    }

    std::shared_ptr<chain::ViewSource> source_;
    chain::ExecutedBlock head_;
};

}  // namespace otento::attestor::testing
