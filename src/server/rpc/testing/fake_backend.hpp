// A node for tests: answers are what the test sets.
#pragma once

#include <common/text/testing/temporary_folder.hpp>
#include <server/rpc/backend.hpp>
#include <server/rpc/testing/fake_chain.hpp>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace otento::rpc::testing {

/// Time stands still unless the test moves it.
class FakeClock final : public Clock {
  public:
    [[nodiscard]] uint64_t monotonic_ns() const noexcept override { return now_ns; }
    [[nodiscard]] uint64_t unix_ns() const noexcept override { return now_ns; }

    uint64_t now_ns = 1'700'000'000'000'000'000;
};

/// Submissions are answered at once, unless `hold` is set: then when the test says so.
class FakeBackend final : public Backend {
  public:
    using Done = std::function<void(SubmitAnswer)>;

    explicit FakeBackend(std::shared_ptr<FakeChain> chain_of_test)
        : chain(std::move(chain_of_test)) {}

    [[nodiscard]] attestor::Attestor* attestation() const override { return member_attestor; }
    attestor::Attestor* member_attestor = nullptr;

    [[nodiscard]] std::shared_ptr<const chain::ChainView> view() const override {
        ++views_taken;
        return chain;
    }
    void submit_transaction(Bytes encoded, Done done) override {
        submitted.push_back(encoded);
        if (hold) {
            held.emplace_back(std::move(encoded), std::move(done));
        } else {
            done(answer(encoded));
        }
    }
    /// As the pool would: only what decodes is taken.
    [[nodiscard]] SubmitAnswer answer(BytesView encoded) const {
        const auto tx = types::decode_transaction(encoded);
        if (!tx) {
            return {.accepted = false, .hash = {}, .error = "rlp: bad transaction"};
        }
        if (!refusal.empty()) {
            return {.accepted = false,
                    .hash = types::transaction_hash(*tx),
                    .error = refusal,
                    .known = refusal == "already known"};
        }
        return {.accepted = true, .hash = types::transaction_hash(*tx), .error = {}};
    }
    /// Until the test calls it.
    void await_block(const Hash&, uint64_t deadline_ns, std::function<void()> done) override {
        awaited.emplace_back(deadline_ns, std::move(done));
    }
    void find_copy(const Hash&, std::function<void(std::optional<uint64_t>)> done) const override {
        done(keeps_for);
    }
    types::RecoveredPtr add_to_pool(const types::Transaction& tx, const Address& sender) {
        auto added =
            std::make_shared<const types::RecoveredTransaction>(types::RecoveredTransaction{
                {std::make_shared<const Bytes>(types::encode_transaction(tx)),
                 types::transaction_hash(tx)},
                tx,
                sender});
        pool[added->hash] = added;
        return added;
    }
    [[nodiscard]] txpool::PoolCounts pool_counts() const override {
        txpool::PoolCounts out;
        for (const auto& entry : pool_content(std::nullopt)) {
            ++(entry.executable ? out.executable : out.queued);
        }
        return out;
    }
    [[nodiscard]] std::vector<txpool::PoolIndex::Entry> pool_content(
        const std::optional<Address>& sender) const override {
        std::vector<txpool::PoolIndex::Entry> out;
        for (const auto& [hash, tx] : pool) {
            if (!sender || tx->sender == *sender) {
                out.push_back({.tx = tx, .executable = tx->tx.nonce < nonce});
            }
        }
        std::ranges::sort(out, [](const auto& a, const auto& b) {
            return std::tie(a.tx->sender, a.tx->tx.nonce) < std::tie(b.tx->sender, b.tx->tx.nonce);
        });
        return out;
    }
    [[nodiscard]] types::RecoveredPtr pool_transaction(const Hash& hash) const override {
        const auto found = pool.find(hash);
        return found == pool.end() ? nullptr : found->second;
    }
    [[nodiscard]] txpool::Arrivals pool_arrivals(uint64_t from) const override {
        const size_t first = std::min<uint64_t>(from, arrivals.size());
        return {.hashes = {arrivals.begin() + static_cast<std::ptrdiff_t>(first), arrivals.end()},
                .next = arrivals.size()};
    }
    [[nodiscard]] Result<uint64_t, chain::ReadFault> pending_nonce(const Address&) const override {
        return nonce;
    }

    [[nodiscard]] LocalAccounts& local_accounts() override { return accounts; }

    [[nodiscard]] std::string client_version() const override { return "Otento/test"; }
    [[nodiscard]] uint64_t network_id() const override { return network; }
    [[nodiscard]] uint64_t peer_count() const override { return 2; }
    [[nodiscard]] uint64_t highest_block() const override { return highest; }
    [[nodiscard]] NodeInfo node_info() const override { return info; }
    [[nodiscard]] std::vector<PeerInfo> peers() const override { return connected; }

    [[nodiscard]] uint64_t raft_id() const override { return 2; }
    [[nodiscard]] std::string raft_role() const override { return role; }
    [[nodiscard]] std::optional<std::string> raft_leader() const override { return leader; }
    [[nodiscard]] std::vector<ClusterMember> raft_cluster() const override { return cluster; }
    [[nodiscard]] std::optional<AutopilotView> autopilot() const override { return pilot; }

    void change_membership(MembershipCall call,
                           std::function<void(MembershipAnswer)> done) override {
        membership_calls.push_back(std::move(call));
        done(membership_answer);
    }

    [[nodiscard]] consistency::Service* sessions() const override { return session_service; }
    consistency::Service* session_service = nullptr;
    void catch_up(uint64_t, std::function<void(bool)> done) override {
        ++caught_up;
        if (while_catching_up) {
            while_catching_up();
        }
        done(fresh);
    }

    [[nodiscard]] Readiness readiness() const override { return ready; }
    [[nodiscard]] std::string metrics() const override { return "otento_up 1\n"; }
    [[nodiscard]] eth_json::BlockTime time_of(const types::Header& header,
                                              TimeUnit) const override {
        return {.timestamp = header.timestamp, .nanos = nanos};
    }

    std::shared_ptr<FakeChain> chain;
    text::testing::TemporaryFolder folder;
    FakeClock clock;
    LocalAccounts accounts{folder.path() + "/keystore", keystore::LIGHT_SCRYPT, clock};
    mutable size_t views_taken = 0;
    bool hold = false;
    std::vector<Bytes> submitted;
    std::vector<std::pair<Bytes, Done>> held;
    std::string refusal;
    size_t caught_up = 0;
    bool fresh = true;
    std::function<void()> while_catching_up;
    std::vector<std::pair<uint64_t, std::function<void()>>> awaited;
    std::optional<uint64_t> keeps_for;
    std::map<Hash, types::RecoveredPtr> pool;
    std::vector<Hash> arrivals;
    uint64_t nonce = 0;  ///< Next one; what is in the pool below it is executable.
    NodeInfo info;
    std::vector<PeerInfo> connected;
    uint64_t network = 10;
    uint64_t highest = 0;
    std::string role = "verifier";
    std::optional<std::string> leader;
    std::optional<AutopilotView> pilot;
    std::vector<ClusterMember> cluster;
    std::vector<MembershipCall> membership_calls;
    MembershipAnswer membership_answer{.done = true, .raft_id = 4, .error = {}};
    Readiness ready{.ready = true, .reason = "in sync"};
    std::optional<uint64_t> nanos;
};

}  // namespace otento::rpc::testing
