// Gives the ledger's state to members that ask for it, as a checkpoint of the chain database, made
// when asked for, file by file in checked pieces; and blocks, one by one. Owns a thread; the chain
// goes on meanwhile.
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
    std::string directory;  ///< Emptied at the start; holds one checkpoint.
    uint64_t bytes_per_second = uint64_t{64} << 20;  ///< Over all who fetch.
    uint64_t idle_ms = 60'000;  ///< After so long without a question the checkpoint goes.
};

/// From `number` down, newest first: as many as a piece holds, one at least. None where it is not
/// in the store.
[[nodiscard]] Result<std::vector<chain::StoredBlock>, std::string> read_blocks(
    const chain::BlockStore& store, uint64_t number);

class StateServer {
  public:
    using Question = std::variant<OpenState, ReadState, GetBlocks>;
    using Answer = std::function<void(Bytes)>;
    using AppliedIndex = std::function<uint64_t()>;

    /// @param applied  Log index that the chain has reached, from any thread.
    StateServer(StateServerOptions options, const database::KeyValueStore& chain,
                AppliedIndex applied, Clock& clock);
    StateServer(const StateServer&) = delete;
    StateServer& operator=(const StateServer&) = delete;
    ~StateServer();

    /// From any thread; `answer` is called on the server's thread, or never when it is stopped.
    void ask(const Question& question, Answer answer);
    void stop();

  private:
    struct Job {
        Question question;
        Answer answer;
    };
    struct Checkpoint {
        StateOffer offer;
        std::string path;
        uint64_t used_ms = 0;
    };

    void run();
    [[nodiscard]] Bytes serve(const OpenState&);
    [[nodiscard]] Bytes serve(const ReadState& question);
    [[nodiscard]] Bytes serve(const GetBlocks& question);
    [[nodiscard]] Result<Checkpoint, std::string> make();
    void drop();
    void pace(size_t bytes);
    [[nodiscard]] uint64_t now_ms() const { return clock_.monotonic_ns() / 1'000'000; }

    const StateServerOptions options_;
    const database::KeyValueStore& chain_;
    const chain::BlockStore blocks_;
    const AppliedIndex applied_;
    Clock& clock_;
    Inbox<Job> jobs_{256};
    std::optional<Checkpoint> checkpoint_;
    uint64_t sent_until_ns_ = 0;  ///< When what was sent so far has used up its time.
    std::thread thread_;
};

}  // namespace otento::sync
