// Runs public state and block tests (`otento statetest`).
#pragma once

#include <string>
#include <vector>

namespace otento::conformance {

struct Failure {
    std::string file;
    std::string test_case;
    std::string reason;
};

struct Summary {
    size_t passed = 0;
    size_t failed = 0;
    size_t skipped = 0;
    std::vector<Failure> failures;  ///< In order of file and case.
    std::string error;              ///< Not empty: a path could not be read.
};

struct StatetestOptions {
    std::vector<std::string> paths;  ///< Files, folders, .tar.zst archives.
    std::vector<std::string>
        only;  ///< Files with one of these in the name, in any case; empty: all.
    std::vector<std::string> except;  ///< Leaves out files with one of these in the name.
    std::string
        fork;  ///< Only cases of this fork or network, by its name in the files; empty: all.
    unsigned jobs = 1;  ///< Files judged at the same time; 1 or more.
};

[[nodiscard]] Summary run_statetests(const StatetestOptions& options);

}  // namespace otento::conformance
