// Serves state and blocks to other members. The state is a checkpoint of the chain database,
// created on demand and sent file by file in checksummed chunks. The server owns a thread and does
// not block the chain.
#pragma once

#include <cluster/sync/requests.hpp>
#include <common/base/clock.hpp>
#include <common/base/inbox.hpp>
#include <ledger/database/key_value_store.hpp>

#include <functional>
#include <thread>
#include <variant>

namespace otento::sync {

struct StateServerOptions {
    /// Where the checkpoint is stored. It is deleted when the server starts.
    std::string directory;
    /// The limit on the rate at which data is sent to all downloading nodes together.
    uint64_t bytes_per_second = uint64_t{64} << 20;
    uint64_t idle_ms = 60'000;  ///< The checkpoint is deleted after this long without a request.
};

/// Returns the blocks from `number` downwards, newest first: as many as fit into CHUNK_BYTES_MAX,
/// but at least one. The result is empty if the store lacks block `number`.
[[nodiscard]] Result<std::vector<chain::StoredBlock>, std::string> read_blocks(
    const chain::BlockStore& store, uint64_t number);

class StateServer {
  public:
    using StateRequest = std::variant<OpenState, ReadState, GetBlocks>;
    using Respond = std::function<void(Bytes)>;
    using AppliedIndex = std::function<uint64_t()>;

    /// Starts the server's thread.
    /// @param applied  Returns the log index that the chain has applied. It must be thread-safe.
    StateServer(StateServerOptions options, const database::KeyValueStore& chain,
                AppliedIndex applied, Clock& clock);
    StateServer(const StateServer&) = delete;
    StateServer& operator=(const StateServer&) = delete;
    ~StateServer();

    /// Queues a request. Any thread may call it. `respond` is called on the server's thread, or
    /// never if the server is stopped or its queue is full.
    void enqueue(const StateRequest& request, Respond respond);
    void stop();

  private:
    struct Job {
        StateRequest request;
        Respond respond;
    };
    struct Checkpoint {
        StateOffer offer;
        std::string path;
        uint64_t used_ms = 0;
        bool outdated = false;  ///< If true, downloads may finish, but no new one starts.
    };

    void run();
    [[nodiscard]] Bytes serve(const OpenState&);
    [[nodiscard]] Bytes serve(const ReadState& request);
    [[nodiscard]] Bytes serve(const GetBlocks& request);
    [[nodiscard]] Result<Checkpoint, std::string> create_checkpoint(bool with_history);
    static void delete_checkpoint(std::optional<Checkpoint>& checkpoint);
    void pace(size_t bytes);
    [[nodiscard]] uint64_t now_ms() const { return clock_.monotonic_ns() / 1'000'000; }

    const StateServerOptions options_;
    const database::KeyValueStore& chain_;
    const chain::BlockStore blocks_;
    const AppliedIndex applied_;
    Clock& clock_;
    Inbox<Job> jobs_{256};
    /// The two kinds of checkpoint are kept separately, so that a node that fetches its history
    /// does not interrupt a node that joins.
    std::optional<Checkpoint> with_history_;
    std::optional<Checkpoint> without_history_;
    /// The monotonic time by which the bytes sent so far would have been sent at exactly the rate
    /// limit. The server sleeps if it gets too far ahead of that rate.
    uint64_t sent_until_ns_ = 0;
    std::thread thread_;
};

}  // namespace otento::sync
