// Verdicts on fixtures of the archives state-* and blockchain-*.
#pragma once

#include <tools/conformance/fixture.hpp>

#include <functional>

namespace otento::conformance {

/// Empty: passed.
struct Verdict {
    std::string test_case;  ///< "name/fork/data/gas/value", or "name".
    std::string reason;
    bool skipped = false;
};
using Report = std::function<void(Verdict)>;

/// Judges every expectation of a state test whose fork's name passes `wanted`.
void judge_state(const StateFixture& fixture, const std::function<bool(std::string_view)>& wanted,
                 const Report& report);

/// Judges a chain.
void judge_chain(const BlockFixture& fixture, const std::function<bool(std::string_view)>& wanted,
                 const Report& report);

}  // namespace otento::conformance
