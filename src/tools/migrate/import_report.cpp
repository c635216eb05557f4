#include <tools/migrate/import_report.hpp>

#include <tools/tool_error/error_codes.hpp>

#include <fmt/core.h>

namespace otento::migrate {

std::string describe_progress(const ImportProgress& at) {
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
    return fmt::format(
        "head {}: {} blocks imported, {} already present, {} transactions, {:.0f} blocks/s, "
        "{:.1f} Mgas/s{}",
        at.head, at.imported, at.skipped, at.transactions, rate(at.imported), rate(at.gas) / 1e6,
        eta);
}

std::optional<ToolError> import_error(const ImportResult& result, uint64_t head) {
    if (!result) {
        return ToolError{
            .code = result.error().code,
            .text = fmt::format(
                "{}; the chain is at block {} and stays usable; import again to continue",
                result.error().message, head)};
    }
    if (result->stopped) {
        return ToolError{.code = tool_error::TOOL_INTERRUPTED,
                         .text = fmt::format(
                             "the import was stopped at block {}; import again to continue", head)};
    }
    return std::nullopt;
}

}  // namespace otento::migrate
