// Reports why a process that the host started has exited: its status and the end of its log.
#pragma once

#include <fleet/machine/process.hpp>

#include <map>

namespace otento::machine {

/// The part of a log file that one process wrote.
struct LogRange {
    std::string path{};
    uint64_t offset = 0;  ///< Size of the file when the process started.
};

/// Returns the range that a process will write if it starts now.
[[nodiscard]] LogRange log_from_now(const std::string& path);
/// Returns the last `count` lines of the range as one printable line that can end a sentence.
[[nodiscard]] std::string describe_log(const LogRange& log, size_t count = 8);

/// Belongs to the host's thread.
class Children {
  public:
    struct Exit {
        std::string name{};
        std::string cause{};  ///< Continues the name: "exited with code 70; its log ends with: …".
    };

    void add(const Process& process, std::string name, LogRange log);
    /// Returns true from add() until collect() has reported the exit.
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
