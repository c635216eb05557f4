#include <cluster/health/fitness.hpp>

#include <fmt/core.h>

#include <cstdlib>

namespace otento::health {
namespace {

struct Finding {
    std::string_view word;
    std::string text;
};

/// The worst first: it is the one that is told.
Finding find(const Symptoms& symptoms) {
    if (symptoms.log_full) {
        return {"log", "there is no room for its raft log"};
    }
    if (!symptoms.state.empty()) {
        return {"state", symptoms.state};
    }
    if (symptoms.unapplied_ms >= Fitness::UNAPPLIED_MS) {
        return {"state", "it does not get on with what is committed"};
    }
    if (symptoms.rules_differ) {
        return {"rules", "a majority of the voters has another fork schedule or other chain rules"};
    }
    if (symptoms.clock_ms != 0) {
        return {"clock", fmt::format("its clock is {} s {} that of the members",
                                     std::abs(symptoms.clock_ms) / 1000,
                                     symptoms.clock_ms > 0 ? "ahead of" : "behind")};
    }
    if (symptoms.outpaced_ms >= Fitness::OUTPACED_MS) {
        return {"disk", "its disk is slower than those of the others"};
    }
    return {};
}

}  // namespace

bool Fitness::look(const Symptoms& symptoms, uint64_t now_ms) {
    const bool before = fit();
    Finding finding = find(symptoms);
    if (!finding.word.empty()) {
        word_ = finding.word;
        text_ = std::move(finding.text);
        last_ms_ = now_ms;
    } else if (now_ms - last_ms_ >= REST_MS) {
        word_ = {};
        text_.clear();
    }
    return fit() != before;
}

}  // namespace otento::health
