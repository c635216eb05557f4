#include <apps/shared/crash_report.hpp>

#include <execinfo.h>
#include <unistd.h>

#include <array>
#include <csignal>
#include <cstring>
#include <string>

namespace otento::apps {
namespace {

constexpr std::array FATAL_SIGNALS = {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};
constexpr int FRAMES_MAX = 64;

std::string& headline() {
    static std::string text;
    return text;
}

void say(std::string_view text) noexcept {
    [[maybe_unused]] const ssize_t written = ::write(STDERR_FILENO, text.data(), text.size());
}

// Only what a signal handler may call. The handler is gone by now (SA_RESETHAND), so the signal
// raised here ends the process when this one returns.
void report(int signal) {
    say(headline());
    say(sigabbrev_np(signal));
    say(".\nThis is a bug in Otento. Please report it and include these lines. No acknowledged "
        "transaction is lost, and you can start the program again.\n");
    std::array<void*, FRAMES_MAX> frames{};
    backtrace_symbols_fd(frames.data(), backtrace(frames.data(), FRAMES_MAX), STDERR_FILENO);
    static_cast<void>(std::raise(signal));
}

}  // namespace

void report_crashes(std::string_view version) {
    headline() = std::string("\n").append(version).append(" crashed: SIG");
    std::array<void*, 1> frame{};
    backtrace(frame.data(), 1);  // Loads what it needs, which a signal handler must not.
    for (const int signal : FATAL_SIGNALS) {
        struct sigaction action{};
        if (sigaction(signal, nullptr, &action) == 0 && action.sa_handler == SIG_DFL) {
            action.sa_handler = report;
            action.sa_flags = static_cast<int>(SA_RESETHAND);
            sigaction(signal, &action, nullptr);
        }
    }
}

}  // namespace otento::apps
