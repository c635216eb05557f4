#include <server/rpc/testing/fake_chain.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <ledger/chain/genesis_block.hpp>
#include <ledger/execution/block_roots.hpp>
#include <ledger/state/record.hpp>
#include <ledger/trie/proof.hpp>

namespace otento::rpc::testing {
namespace {

/// The state with a block's changes.
std::shared_ptr<const state::MemoryState> after(const state::MemoryState& before,
                                                const state::StateDiff& diff) {
    auto out = std::make_shared<state::MemoryState>();
    for (const auto& [address, account] : before.accounts()) {
        out->put(address, account.nonce, account.balance, *account.code, account.storage);
    }
    out->apply(diff);
    return out;
}

Hash transactions_root(const std::vector<types::Transaction>& transactions) {
    std::vector<Bytes> encoded;
    for (const auto& tx : transactions) {
        encoded.push_back(types::encode_transaction(tx));
    }
    return execution::transactions_root(std::vector<BytesView>(encoded.begin(), encoded.end()));
}

/// Every root from scratch.
class MemoryRoots final : public state::SimulatedRoots {
  public:
    explicit MemoryRoots(std::shared_ptr<const state::MemoryState> state)
        : state_(std::move(state)) {}
    Result<Hash, chain::ReadFault> peek(const state::StateDiff& diff) const override {
        return after(*state_, diff)->state_root();
    }
    Result<Hash, chain::ReadFault> advance(const state::StateDiff& diff) override {
        state_ = after(*state_, diff);
        return state_->state_root();
    }

  private:
    std::shared_ptr<const state::MemoryState> state_;
};

/// For tries that are in memory as a whole.
class NoNodes final : public trie::NodeReader {
  public:
    Result<std::optional<Bytes>, trie::TrieError> read(const trie::Path&) const override {
        return Err(trie::TrieError::corrupt);
    }
    Result<std::vector<trie::LeafEntry>, trie::TrieError> leaves(const trie::Path&,
                                                                 size_t) const override {
        return Err(trie::TrieError::corrupt);
    }
};

trie::Root trie_of(const std::map<Hash, Bytes>& leaves) {
    std::vector<trie::Update> updates;
    for (const auto& [key, value] : leaves) {
        updates.push_back({key, value});
    }
    trie::Root root;
    trie::UpdateLog unused;
    const auto done = trie::update(root, updates, NoNodes{}, 0, unused);
    ASSERT(done.has_value());
    trie::Root* const roots = &root;
    trie::hash({&roots, 1});
    return root;
}

trie::Root storage_trie(const state::MemoryAccount& account) {
    std::map<Hash, Bytes> leaves;
    for (const auto& [key, value] : account.storage) {
        state::append_slot_rlp(leaves[crypto::keccak256(key)], value);
    }
    return trie_of(leaves);
}

std::vector<Bytes> proof_of(const trie::Root& root, BytesView key) {
    auto proof = trie::prove(root, crypto::keccak256(key), NoNodes{});
    ASSERT(proof.has_value());
    return *std::move(proof);
}

/// Where nothing can be read, nothing seems to be there.
class BrokenState final : public state::StateView {
  public:
    [[nodiscard]] std::optional<state::Account> account(const Address&) const override {
        return std::nullopt;
    }
    [[nodiscard]] Hash storage(const Address&, const Hash&) const override { return {}; }
    [[nodiscard]] std::shared_ptr<const Bytes> code(const Hash&) const override {
        return std::make_shared<const Bytes>();
    }
    [[nodiscard]] bool has_storage(const Address&) const override { return false; }
    [[nodiscard]] bool failed() const noexcept override { return true; }
};

}  // namespace

FakeChain::FakeChain(const types::Genesis& genesis) : config_(genesis.config) {
    auto state = std::make_shared<state::MemoryState>();
    for (const auto& [address, account] : genesis.alloc) {
        state->put(address, account.nonce, account.balance, account.code, account.storage);
    }
    append(chain::genesis_block(genesis, state->state_root()), {}, {}, state);
}

void FakeChain::append(types::Block block, std::vector<Address> senders,
                       std::vector<types::Receipt> receipts,
                       std::shared_ptr<const state::MemoryState> state) {
    auto executed = std::make_shared<chain::ExecutedBlock>();
    executed->hash = types::header_hash(block.header);
    executed->encoded_size = types::encode_block(block).size();
    for (const auto& tx : block.transactions) {
        executed->tx_hashes.push_back(types::transaction_hash(tx));
    }
    executed->senders = std::move(senders);
    executed->receipts = std::move(receipts);
    executed->block = std::make_shared<const types::Block>(std::move(block));
    blocks_.push_back(std::move(executed));
    states_.push_back(std::move(state));
}

void FakeChain::mine(std::vector<types::Transaction> transactions, uint64_t timestamp_step) {
    const auto& parent = blocks_.back();
    types::Block block;
    auto& header = block.header;
    header = parent->block->header;
    header.parent_hash = parent->hash;
    header.number += 1;
    header.timestamp += timestamp_step;
    header.gas_used = 0;
    const auto rules = execution::rules_at(config_, header.number, header.timestamp);
    execution::BlockExecutor executor(*states_.back(), rules,
                                      execution::context_of(header, rules, this));
    executor.begin();
    std::vector<Address> senders;
    for (const auto& tx : transactions) {
        const auto sender = types::recover_sender(tx);
        ASSERT(sender.has_value());
        const auto result = executor.add(tx, *sender);
        ASSERT(result.has_value());
        senders.push_back(*sender);
    }
    auto outcome = executor.finish();
    ASSERT(outcome.has_value());
    auto state = after(*states_.back(), outcome->diff);
    header.state_root = state->state_root();
    header.gas_used = outcome->gas_used;
    header.receipts_root = execution::receipts_root(outcome->receipts);
    header.logs_bloom = execution::receipts_bloom(outcome->receipts);
    header.transactions_root = transactions_root(transactions);
    block.transactions = std::move(transactions);
    if (header.withdrawals_root) {
        block.withdrawals.emplace();
    }
    append(std::move(block), std::move(senders), std::move(outcome->receipts), std::move(state));
}

std::string FakeChain::import(const types::Block& block) {
    const auto& header = block.header;
    if (header.parent_hash != blocks_.back()->hash) {
        return "unknown parent";
    }
    std::vector<Address> senders;
    for (const auto& tx : block.transactions) {
        const auto sender = types::recover_sender(tx);
        if (!sender) {
            return "invalid sender";
        }
        senders.push_back(*sender);
    }
    const auto rules = execution::rules_at(config_, header.number, header.timestamp);
    const auto root_after = [&](const state::StateDiff& diff) {
        return after(*states_.back(), diff)->state_root();
    };
    if (header.transactions_root != transactions_root(block.transactions)) {
        return "transactions root mismatch";
    }
    auto outcome =
        execution::execute_block(*states_.back(), rules, block, senders, this, root_after);
    if (!outcome) {
        return std::string(to_string(outcome.error().error)) + ": " + outcome.error().detail;
    }
    auto state = after(*states_.back(), outcome->diff);
    if (state->state_root() != header.state_root) {
        return "state root: header says " + to_hex0x(header.state_root) + ", computed " +
               to_hex0x(state->state_root());
    }
    append(block, std::move(senders), std::move(outcome->receipts), std::move(state));
    return "";
}

Result<void, chain::ReadFault> FakeChain::check(uint64_t number) const {
    if (broken_ && number != head_number()) {
        return Err(chain::unreadable("a record"));
    }
    if (number != 0 && number < blocks_begin_) {
        return Err(chain::not_here_yet(number));
    }
    return {};
}

Result<void, chain::ReadFault> FakeChain::check_state() const {
    return broken_ ? Err(chain::unreadable("the state")) : Result<void, chain::ReadFault>{};
}

chain::FoundBlock FakeChain::block(uint64_t number) const {
    TRY_VOID(check(number));
    return number < blocks_.size() ? blocks_[number] : nullptr;
}

chain::Found<uint64_t> FakeChain::number_of(const Hash& block_hash) const {
    TRY_VOID(check(0));
    for (uint64_t i = 0; i < blocks_.size(); ++i) {
        if (blocks_[i]->hash == block_hash) {
            return std::optional(i);
        }
    }
    return std::optional<uint64_t>{};
}

chain::Found<types::Header> FakeChain::header(uint64_t number) const {
    TRY_VOID(check(number));
    return number < blocks_.size() ? std::optional(blocks_[number]->block->header) : std::nullopt;
}

chain::Found<Hash> FakeChain::hash_of(uint64_t number) const {
    TRY_VOID(check(number));
    return number < blocks_.size() ? std::optional(blocks_[number]->hash) : std::nullopt;
}

chain::Found<chain::TxLocation> FakeChain::find_transaction(const Hash& tx_hash) const {
    TRY_VOID(check(0));
    for (uint64_t i = 0; i < blocks_.size(); ++i) {
        const auto& hashes = blocks_[i]->tx_hashes;
        for (size_t j = 0; j < hashes.size(); ++j) {
            if (hashes[j] == tx_hash) {
                return std::optional(chain::TxLocation{i, static_cast<uint32_t>(j)});
            }
        }
    }
    return std::optional<chain::TxLocation>{};
}

chain::Found<state::StateReader> FakeChain::state_at(uint64_t number) const {
    if (broken_) {
        return std::optional(state::StateReader(std::make_shared<const BrokenState>()));
    }
    return number < states_.size() && states_[number]
               ? std::optional(state::StateReader(states_[number]))
               : std::nullopt;
}

chain::Found<state::AccountProof> FakeChain::prove(uint64_t number, const Address& address,
                                                   std::span<const Hash> slots) const {
    TRY_VOID(check_state());
    if (number >= states_.size() || !states_[number]) {
        return std::optional<state::AccountProof>{};
    }
    std::map<Hash, Bytes> leaves;
    state::AccountProof out;
    trie::Root storage;
    for (const auto& [owner, account] : states_[number]->accounts()) {
        const trie::Root slots_of_owner = storage_trie(account);
        const state::Account record{account.nonce, account.balance, slots_of_owner.hash,
                                    account.code_hash};
        state::append_account_rlp(leaves[crypto::keccak256(owner)], record);
        if (owner == address) {
            out.account = record;
            storage = slots_of_owner;
        }
    }
    const trie::Root accounts = trie_of(leaves);
    out.state_root = accounts.hash;
    out.nodes = proof_of(accounts, address);
    for (const Hash& slot : slots) {
        out.slots.push_back({.key = slot,
                             .value = states_[number]->storage(address, slot),
                             .nodes = proof_of(storage, slot)});
    }
    return std::optional(std::move(out));
}

Result<std::unique_ptr<state::SimulatedRoots>, chain::ReadFault> FakeChain::simulate_on(
    uint64_t number) const {
    TRY_VOID(check_state());
    if (number >= states_.size() || !states_[number]) {
        return nullptr;
    }
    return std::make_unique<MemoryRoots>(states_[number]);
}

}  // namespace otento::rpc::testing
