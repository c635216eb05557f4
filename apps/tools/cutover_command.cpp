// otento cutover: ends following at a height, with a checklist.
#include <apps/shared/stop_signal.hpp>
#include <apps/tools/follow_options.hpp>

#include <common/base/hex.hpp>
#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/follow/cutover.hpp>
#include <tools/follow/cutover_files.hpp>

#include <fmt/core.h>

#include <cstdio>

namespace otento::apps {
namespace {

using follow::CheckItem;
using follow::CutoverReport;
using follow::Verdict;

/// Opens the chain, first asking a running follower to exit.
Result<datadir::OpenedChain, std::string> take_over(const FollowOptions& options) {
    datadir::OpenedChain opened;
    TRY_VOID(follow::take_over_chain(options.datadir,
                                     {.request = {.height = options.height},
                                      .timeout_ms = options.patience_ms,
                                      .pause = pause_ms},
                                     [&]() -> Result<void, std::string> {
                                         TRY(opened, open_followed_chain(options));
                                         return {};
                                     }));
    return opened;
}

std::string json_of(const CutoverReport& report, const chain::Chain& chain) {
    constexpr std::string_view NAMES[] = {"ok", "note", "failed"};
    jsonrpc::Writer out;
    out.begin_object();
    out.key("passed").boolean(report.passed());
    out.key("number").number(chain.head_number());
    out.key("head").data(chain.head()->hash);
    out.key("stateRoot").data(chain.head()->block->header.state_root);
    out.key("checks").begin_array();
    for (const CheckItem& item : report.items) {
        out.begin_object();
        out.key("verdict").string(NAMES[static_cast<size_t>(item.verdict)]);
        out.key("text").string(item.text);
        out.end_object();
    }
    out.end_array();
    out.end_object();
    return out.take();
}

void print_checklist(const CutoverReport& report) {
    constexpr const char* MARKS[] = {"[ok]  ", "[note]", "[FAIL]"};
    for (const CheckItem& item : report.items) {
        fmt::print("{} {}\n", MARKS[static_cast<size_t>(item.verdict)], printable(item.text));
    }
}

}  // namespace

int run_cutover(const config::CommandLine& line) {
    const auto options = follow_options(line);
    if (!options) {
        return misused(options.error(), line.command);
    }
    auto transport = client::open_transport(options->from);
    if (!transport) {
        return fail(transport.error().detail);
    }
    auto opened = take_over(*options);
    if (!opened) {
        return fail(opened.error());
    }
    chain::Chain& chain = *opened->chain;
    follow::Source source(*std::move(transport));
    follow::CutoverOptions cutover;
    cutover.height = options->height;
    cutover.leave_behind = options->leave_behind;
    cutover.quiet_ms = options->quiet_ms;
    cutover.patience_ms = options->patience_ms;
    cutover.rules_found = rules_keeper(*opened);
    cutover.pause = pause_ms;
    CutoverReport report = follow::cut_over(chain, source, cutover);
    follow::check_member_identity(options->datadir, report);
    if (const auto flushed = chain.flush(); !flushed) {
        report.items.push_back(
            {Verdict::failed, "cannot write the chain to disk: " + flushed.error().detail});
    }
    const std::string json = json_of(report, chain);
    if (report.passed() && !follow::write_cutover_record(options->datadir, json)) {
        return fail(
            fmt::format("cannot write the cutover record into {}; check its permissions and the "
                        "free disk space",
                        options->datadir));
    }
    if (options->json) {
        print_json(json);
    } else {
        print_checklist(report);
        fmt::print(
            "{}\n",
            report.passed()
                ? "passed: the cutover is recorded; shut down the source cluster permanently, then "
                  "start the Otento members"
                : "not passed: a check failed, so the cutover was not recorded; fix the failure "
                  "and run 'otento cutover' again, or resume copying with 'otento follow'");
    }
    return report.passed() ? 0 : 1;
}

}  // namespace otento::apps
