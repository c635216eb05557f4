#include <common/base/logger.hpp>

#include <common/base/printable.hpp>

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/basic_file_sink.h>
#include <spdlog/sinks/stdout_sinks.h>
#include <spdlog/spdlog.h>

#include <memory>
#include <string>

namespace otento::logger {
namespace {

/// The time of every sink is UTC; spdlog's own default is the local one.
std::unique_ptr<spdlog::formatter> line_format() {
    return std::make_unique<spdlog::pattern_formatter>("%Y-%m-%dT%H:%M:%S.%eZ %l %v",
                                                       spdlog::pattern_time_type::utc);
}

spdlog::logger& instance() {
    static const auto logger = [] {
        auto sink = std::make_shared<spdlog::sinks::stderr_sink_mt>();
        sink->set_formatter(line_format());
        auto made = std::make_shared<spdlog::logger>("otento", std::move(sink));
        made->flush_on(spdlog::level::info);
        return made;
    }();
    return *logger;
}

spdlog::level::level_enum to_spdlog(Level level) noexcept {
    switch (level) {
        case Level::trace:
            return spdlog::level::trace;
        case Level::debug:
            return spdlog::level::debug;
        case Level::info:
            return spdlog::level::info;
        case Level::warn:
            return spdlog::level::warn;
        case Level::error:
            return spdlog::level::err;
        case Level::off:
            return spdlog::level::off;
    }
    return spdlog::level::info;
}

}  // namespace

void set_level(Level level) noexcept {
    instance().set_level(to_spdlog(level));
}

bool add_file(std::string_view path) {
    try {
        auto sink = std::make_shared<spdlog::sinks::basic_file_sink_mt>(std::string(path));
        sink->set_formatter(line_format());
        instance().sinks().push_back(std::move(sink));
        return true;
    } catch (const spdlog::spdlog_ex&) {
        return false;
    }
}

bool enabled(Level level) noexcept {
    return instance().should_log(to_spdlog(level));
}

void write(Level level, std::string_view module, std::string_view line) {
    const std::string text = fmt::format("[{}] {}", module, printable(line));
    instance().log(to_spdlog(level), spdlog::string_view_t(text));
}

void write_formatted(Level level, std::string_view module, fmt::string_view format,
                     fmt::format_args args) {
    if (enabled(level)) {
        write(level, module, fmt::vformat(format, args));
    }
}

void flush() noexcept {
    instance().flush();
}

}  // namespace otento::logger
