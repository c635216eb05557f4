// otento export: the chain, or a range of it, as a file of blocks.
#include <apps/shared/commands.hpp>

#include <common/base/clock.hpp>
#include <common/base/logger.hpp>
#include <server/datadir/datadir.hpp>
#include <tools/migrate/export.hpp>

#include <fmt/core.h>

namespace otento::apps {
namespace {

/// A line every two seconds, as import has them.
class Progress {
  public:
    explicit Progress(const migrate::ExportRange& range)
        : range_(range), began_ns_(clock_.monotonic_ns()), told_ns_(began_ns_) {}

    void wrote(uint64_t number) {
        constexpr uint64_t PAUSE_NS = 2'000'000'000;
        const uint64_t now = clock_.monotonic_ns();
        if (now < told_ns_ + PAUSE_NS) {
            return;
        }
        told_ns_ = now;
        const double seconds = static_cast<double>(now - began_ns_) / 1e9;
        const double rate = static_cast<double>(number - range_.first + 1) / seconds;
        logger::info("export", "exported block {} of {}, {:.0f} blocks/s, about {:.0f} s left",
                     number, range_.last, rate, static_cast<double>(range_.last - number) / rate);
    }

  private:
    SystemClock clock_;
    migrate::ExportRange range_;
    uint64_t began_ns_;
    uint64_t told_ns_;
};

}  // namespace

int run_export(const config::CommandLine& line) {
    const std::string& file = line.positional[0];
    const bool ranged = line.tool.last_block.has_value();
    const auto chain = datadir::open_existing_chain(line.options);
    if (!chain) {
        return fail(chain.error());
    }
    const auto view = (*chain)->view();
    const migrate::ExportRange range{
        .first = line.tool.first_block.value_or(0),
        .last = line.tool.last_block.value_or(view->head_number()),
    };
    Progress progress(range);
    const auto bytes = migrate::export_blocks(*view, file, range, ranged,
                                              [&](uint64_t number) { progress.wrote(number); });
    if (!bytes) {
        return fail(bytes.error());
    }
    logger::info("export", "exported blocks {} to {} into {} ({} bytes before compression)",
                 range.first, range.last, file, *bytes);
    logger::flush();
    return 0;
}

}  // namespace otento::apps
