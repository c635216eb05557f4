// Reports why a process that the host started has exited: its status and the end of its log.
#pragma once

#include <fleet/machine/process.hpp>

#include <map>

namespace otento::machine {

/// The part of a log file that one process wrote.
struct LogRange {
    std::string path{};
    /// Size of the log file in bytes when the process started. The process's output begins there.
    uint64_t offset = 0;
};

/// Returns a range that begins at the current end of the log file `path`, so that it covers only
/// the output of a process that starts now.
[[nodiscard]] LogRange log_from_now(const std::string& path);
/// Returns the last `count` lines that a process logged, joined into one phrase for an error
/// message: "its log ends with: …".
[[nodiscard]] std::string describe_log(const LogRange& log, size_t count = 8);

/// Tracks the child processes of the fleet's host process and reports their exits. Only the host's
/// main thread may use it.
class Children {
  public:
    struct Exit {
        std::string name{};
        /// Why the child process exited, worded to follow its name in a message. An example is
        /// "exited with code 70; its log ends with: …".
        std::string cause{};
    };

    void add(const Process& process, std::string name, LogRange log);
    /// Returns true if a child with this name was added and collect() has not reported its exit
    /// yet.
    [[nodiscard]] bool contains(std::string_view name) const;
    /// Reaps the children that have exited. Never blocks.
    [[nodiscard]] std::vector<Exit> collect();

  private:
    struct Child {
        std::string name{};
        LogRange log{};
    };
    std::map<int32_t, Child> children_;
};

}  // namespace otento::machine
