// Between two starts of a node after trouble with a disk: waits until the next one promises
// something.
#pragma once

#include <cluster/health/disk_failure.hpp>
#include <ledger/config/options.hpp>

#include <csignal>
#include <string>

namespace otento::apps {

class DiskPatience {
  public:
    /// @param signals  Blocked; SIGINT and SIGTERM among them end every wait.
    DiskPatience(const config::NodeOptions& options, const sigset_t& signals)
        : options_(options), signals_(signals) {}

    /// A start has succeeded.
    void started() noexcept { after_trouble_ = false; }
    /// Whether a start that failed may succeed later. A wrong flag stays wrong.
    [[nodiscard]] bool expects_better() const;
    /// After a start that failed. @return  The signal to stop that came meanwhile, or 0.
    [[nodiscard]] int wait_to_start(const std::string& error) { return wait(error, false); }
    /// While a node still serves what it can: until every disk takes something. Likewise.
    [[nodiscard]] int wait_to_restart(const std::string& trouble) { return wait(trouble, true); }

  private:
    [[nodiscard]] int wait(const std::string& trouble, bool serves);
    [[nodiscard]] int sleep(uint64_t ms) const;

    const config::NodeOptions& options_;
    const sigset_t& signals_;
    health::RestartBackoff pauses_;
    bool after_trouble_ = false;
};

}  // namespace otento::apps
