// otento statetest: runs the public Ethereum state tests and block tests.
#include <apps/shared/commands.hpp>

#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/conformance/statetest.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

void print_as_json(const conformance::Summary& summary) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("passed").number(uint64_t{summary.passed});
    out.key("failed").number(uint64_t{summary.failed});
    out.key("skipped").number(uint64_t{summary.skipped});
    out.key("failures").begin_array();
    for (const auto& failure : summary.failures) {
        out.begin_object();
        out.key("file").string(printable(failure.file));
        out.key("case").string(failure.test_case);
        out.key("reason").string(failure.reason);
        out.end_object();
    }
    out.end_array().end_object();
    print_json(out.view());
}

void print_text(const conformance::Summary& summary) {
    for (const auto& failure : summary.failures) {
        fmt::print("FAILED {} {}: {}\n", printable(failure.file), printable(failure.test_case),
                   printable(failure.reason));
    }
    fmt::print("{} passed, {} failed, {} skipped\n", summary.passed, summary.failed,
               summary.skipped);
}

}  // namespace

int run_statetest(const config::CommandLine& line) {
    const config::ToolOptions& tool = line.tool;
    const conformance::Summary summary = conformance::run_statetests({.paths = line.positional,
                                                                      .only = tool.only,
                                                                      .except = tool.except,
                                                                      .fork = tool.fork,
                                                                      .jobs = tool.jobs});
    if (!summary.error.empty()) {
        return misused(summary.error);
    }
    (tool.json ? print_as_json : print_text)(summary);
    return summary.failed == 0 ? 0 : 1;
}

}  // namespace otento::apps
