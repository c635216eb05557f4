#include <apps/tools/import_progress.hpp>

#include <apps/shared/commands.hpp>

#include <common/base/logger.hpp>
#include <common/base/printable.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/core.h>

namespace otento::apps {

void tell_progress(std::string_view command, const migrate::ImportProgress& at) {
    const double seconds = static_cast<double>(at.elapsed_ns) / 1e9;
    const auto rate = [&](uint64_t count) {
        return seconds > 0 ? static_cast<double>(count) / seconds : 0.0;
    };
    std::string eta;
    if (at.bytes_total != 0 && at.bytes_read != 0 && at.bytes_read < at.bytes_total) {
        const double left = static_cast<double>(at.bytes_total - at.bytes_read);
        eta = fmt::format(", about {:.0f} s left",
                          left / static_cast<double>(at.bytes_read) * seconds);
    }
    logger::info(command,
                 "head {}: {} blocks imported, {} skipped, {} transactions, {:.0f} blocks/s, "
                 "{:.1f} Mgas/s{}",
                 at.head, at.imported, at.skipped, at.transactions, rate(at.imported),
                 rate(at.gas) / 1e6, eta);
}

void print_outcome(const chain::Chain& chain, uint64_t imported, const std::string& error) {
    const auto head = chain.head();
    jsonrpc::Writer out;
    out.begin_object();
    out.key("imported").number(imported);
    out.key("number").number(head->block->header.number);
    out.key("head").data(head->hash);
    out.key("stateRoot").data(head->block->header.state_root);
    if (!error.empty()) {
        out.key("error").string(printable(error));
    }
    out.end_object();
    print_json(out.view());
}

}  // namespace otento::apps
