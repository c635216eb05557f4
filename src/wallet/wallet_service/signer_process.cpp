#include <wallet/wallet_service/signer_process.hpp>

#include <wallet/custody/local_signer.hpp>
#include <wallet/custody/master_key.hpp>
#include <wallet/custody/signer_socket.hpp>

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>

namespace otento::wallet_service {
namespace {

constexpr uint32_t GRACE_MS = 1'000;
/// How often the signer checks for a stop signal that arrived just before it went to sleep.
constexpr uint32_t STOP_POLL_MS = 1'000;
/// The byte that the child writes to the startup pipe when it is ready. Any other content is an
/// error message.
constexpr char READY = '+';

void write_all(int pipe, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = ::write(pipe, text.data(), text.size());
        if (written < 0 && errno != EINTR) {
            return;
        }
        text.remove_prefix(written < 0 ? 0 : static_cast<size_t>(written));
    }
}

std::string read_all(int pipe) {
    std::string out;
    std::array<char, 512> buffer{};
    for (;;) {
        const ssize_t size = ::read(pipe, buffer.data(), buffer.size());
        if (size < 0 && errno == EINTR) {
            continue;
        }
        if (size <= 0) {
            return out;
        }
        out.append(buffer.data(), static_cast<size_t>(size));
    }
}

[[noreturn]] void run_child(int parent, int pipe, const SignerConfig& config,
                            const Environment& environment) {
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    // Forbid core dumps and ptrace, so that even the same user cannot read the keys from memory.
    prctl(PR_SET_DUMPABLE, 0);
    if (getppid() != parent) {
        _exit(1);
    }
    const Status status = serve_signing_requests(config, environment, [pipe] {
        write_all(pipe, {&READY, 1});
        ::close(pipe);
    });
    if (!status) {
        write_all(pipe, status.error());
    }
    _exit(status ? 0 : 1);
}

}  // namespace

Status serve_signing_requests(const SignerConfig& config, const Environment& environment,
                              const std::function<void()>& on_ready) {
    const SystemClock clock;
    TRY(const Hash master, custody::read_master_key(config.master_key_path));
    custody::LocalSigner signer(master, config.policy, clock);
    TRY(const auto server, custody::serve_signer(config.socket, signer));
    on_ready();
    while (environment.sleep_ms(STOP_POLL_MS)) {
    }
    server->stop(GRACE_MS);
    return {};
}

Result<std::unique_ptr<SignerProcess>, std::string> SignerProcess::start(
    const SignerConfig& config, const Environment& environment) {
    std::array<int, 2> ends{};
    const int parent = getpid();
    if (::pipe(ends.data()) != 0) {
        return Err(std::string("cannot start the signer process: ") + std::strerror(errno));
    }
    const int pid = fork();
    if (pid == 0) {
        ::close(ends[0]);
        run_child(parent, ends[1], config, environment);
    }
    ::close(ends[1]);
    const std::string report = pid < 0 ? std::strerror(errno) : read_all(ends[0]);
    ::close(ends[0]);
    auto out = std::make_unique<SignerProcess>(pid < 0 ? 0 : pid);
    return report == std::string(1, READY)
               ? Result<std::unique_ptr<SignerProcess>, std::string>(std::move(out))
               : Err(report.empty() ? std::string("the signer process exited during startup "
                                                  "without reporting an error")
                                    : report);
}

SignerProcess::~SignerProcess() {
    if (pid_ != 0) {
        ::kill(pid_, SIGTERM);
        while (waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
}

bool SignerProcess::is_running() {
    if (pid_ != 0 && waitpid(pid_, nullptr, WNOHANG) == pid_) {
        pid_ = 0;
    }
    return pid_ != 0;
}

}  // namespace otento::wallet_service
