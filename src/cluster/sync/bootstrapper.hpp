// A node without a ledger that waits for others to found one with (--bootstrap-expect): listens for
// them, asks them, and writes the founders down as static-nodes.json, with which it then starts as
// a member. Owns a thread; founding.hpp decides.
#pragma once

#include <cluster/p2p/network.hpp>
#include <cluster/sync/dialer.hpp>
#include <cluster/sync/founding.hpp>
#include <cluster/sync/join_names.hpp>
#include <common/base/inbox.hpp>

#include <atomic>
#include <functional>
#include <memory>
#include <thread>

namespace otento::sync {

struct BootstrapOptions {
    Dialer dialer;
    p2p::NetworkOptions network;
    std::string advertise_host;  ///< Empty: others tell where we are.
    uint64_t expect = 0;
    JoinNames names;
    std::string list_file;  ///< static-nodes.json
    ChainHead head{};
    /// Why there must be no new ledger; asked when all founders are there. Empty text: nothing.
    std::function<std::string()> objection{};
};

enum class BootstrapOutcome {
    founded,        ///< The list is written: start as a member.
    ledger_exists,  ///< Without us: join it.
};

class Bootstrapper final : public p2p::NetworkEvents {
  public:
    /// Listens; asks nobody before begin().
    /// @param finished  Called once, on the founder's thread.
    [[nodiscard]] static Result<std::unique_ptr<Bootstrapper>, std::string> start(
        BootstrapOptions options, std::function<void(BootstrapOutcome)> finished);
    Bootstrapper(const Bootstrapper&) = delete;
    Bootstrapper& operator=(const Bootstrapper&) = delete;
    ~Bootstrapper() override;

    void begin();
    /// What it waits for, in words; from any thread.
    [[nodiscard]] std::string progress() const { return *progress_.get(); }
    void stop();

    void on_raft_frame(uint64_t, Bytes) override {}
    void on_frame(uint64_t, p2p::Channel, Bytes) override {}
    void on_peer(uint64_t, bool) override {}
    void on_question(p2p::Question question) override;

  private:
    Bootstrapper(BootstrapOptions options, std::function<void(BootstrapOutcome)> finished);
    void run();
    /// Asks everybody once. True if it is over.
    [[nodiscard]] bool try_once();
    [[nodiscard]] std::string find_objection();
    [[nodiscard]] FoundResponse ask(const JoinTarget& place, const FoundRequest& question,
                                    std::string& problem) const;
    [[nodiscard]] bool write_down(const InitialMembers& founders,
                                  const std::vector<JoinTarget>& others);
    void report(const std::string& text);

    const BootstrapOptions options_;
    const std::function<void(BootstrapOutcome)> finished_;
    Guarded<std::unique_ptr<Founding>> founding_;
    std::atomic<p2p::Network*> answering_{nullptr};
    std::unique_ptr<p2p::Network> network_;
    Published<std::string> progress_;
    // The thread's:
    std::chrono::steady_clock::time_point told_at_{};
    std::string objection_;
    std::chrono::steady_clock::time_point objection_until_{};
    std::atomic<bool> promised_ = false;  ///< Another one founds: let it.
    std::atomic<bool> stopping_ = false;
    Inbox<bool> wake_{1};
    std::thread thread_;
};

}  // namespace otento::sync
