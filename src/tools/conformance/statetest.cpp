#include <common/base/ascii.hpp>
#include <common/base/inbox.hpp>
#include <tools/conformance/archive.hpp>
#include <tools/conformance/judge.hpp>
#include <tools/conformance/statetest.hpp>

#include <algorithm>
#include <thread>
#include <tuple>

namespace otento::conformance {

namespace {

void judge_file(const std::string& path, std::string content, const std::string& fork,
                Summary& summary) {
    const auto fixtures = parse_fixtures(content);
    if (!fixtures) {
        ++summary.failed;
        summary.failures.push_back(
            {.file = path, .test_case = "parse", .reason = fixtures.error()});
        return;
    }
    const auto wanted = [&](std::string_view name) {
        return fork.empty() || equal_ignoring_case(fork, name);
    };
    const auto report = [&](Verdict verdict) {
        if (verdict.skipped) {
            ++summary.skipped;
        } else if (verdict.reason.empty()) {
            ++summary.passed;
        } else {
            ++summary.failed;
            summary.failures.push_back({.file = path,
                                        .test_case = std::move(verdict.test_case),
                                        .reason = std::move(verdict.reason)});
        }
    };
    for (const auto& fixture : fixtures->states) {
        judge_state(fixture, wanted, report);
    }
    for (const auto& fixture : fixtures->chains) {
        judge_chain(fixture, wanted, report);
    }
    summary.skipped += fixtures->others;
}

bool has_any(std::string_view name, const std::vector<std::string>& parts) {
    return std::ranges::any_of(parts, [&](const std::string& part) {
        return !std::ranges::search(name, part, {}, lower, lower).empty();
    });
}

}  // namespace

Summary run_statetests(const StatetestOptions& options) {
    // Each job walks all paths and takes every jobs-th file: no queue, and the order of files is
    // nobody's.
    std::vector<Summary> parts(options.jobs);
    const auto work = [&](unsigned job) {
        for (const auto& path : options.paths) {
            const std::string problem = visit_files(
                path, [&](size_t index) { return index % options.jobs == job; },
                [&](const std::string& file, std::string content) {
                    const bool wanted = options.only.empty() || has_any(file, options.only);
                    if (!wanted || has_any(file, options.except)) {
                        return;
                    }
                    judge_file(file, std::move(content), options.fork, parts[job]);
                });
            if (!problem.empty()) {
                parts[job].error = problem;
                return;
            }
        }
    };
    std::vector<std::jthread> threads;
    for (unsigned job = 1; job < options.jobs; ++job) {
        threads.emplace_back(work, job);
    }
    work(0);
    threads.clear();

    Summary out;
    for (auto& part : parts) {
        out.passed += part.passed;
        out.failed += part.failed;
        out.skipped += part.skipped;
        std::ranges::move(part.failures, std::back_inserter(out.failures));
        if (!part.error.empty()) {
            out.error = part.error;
        }
    }
    std::ranges::sort(out.failures, [](const Failure& a, const Failure& b) {
        return std::tie(a.file, a.test_case) < std::tie(b.file, b.test_case);
    });
    if (out.error.empty() && !options.only.empty() && out.passed + out.failed + out.skipped == 0) {
        out.error = "no tests were found in the files that match --only";
    }
    return out;
}

}  // namespace otento::conformance
