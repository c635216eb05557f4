#include <apps/wallet/signer_process.hpp>

#include <apps/shared/stop_signal.hpp>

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

namespace otento::apps {
namespace {

using Done = Result<void, std::string>;

constexpr uint32_t GRACE_MS = 1'000;
constexpr uint32_t LOOKS_MS = 1'000;  // For a signal that came just before a pause.
constexpr char READY = '+';

void say(int pipe, std::string_view text) {
    while (!text.empty()) {
        const ssize_t written = ::write(pipe, text.data(), text.size());
        if (written < 0 && errno != EINTR) {
            return;
        }
        text.remove_prefix(written < 0 ? 0 : static_cast<size_t>(written));
    }
}

std::string hear(int pipe) {
    std::string out;
    std::array<char, 512> part{};
    for (;;) {
        const ssize_t size = ::read(pipe, part.data(), part.size());
        if (size < 0 && errno == EINTR) {
            continue;
        }
        if (size <= 0) {
            return out;
        }
        out.append(part.data(), static_cast<size_t>(size));
    }
}

[[noreturn]] void be_signer(int parent, int pipe, const std::string& master_path,
                            const custody::PolicyOptions& policy, const std::string& socket) {
    prctl(PR_SET_PDEATHSIG, SIGTERM);
    prctl(PR_SET_DUMPABLE, 0);  // Nobody looks into its memory, our own user included.
    if (getppid() != parent) {
        _exit(1);
    }
    const Done done = serve_keys(master_path, policy, socket, [pipe] {
        say(pipe, {&READY, 1});
        ::close(pipe);
    });
    if (!done) {
        say(pipe, done.error());
    }
    _exit(done ? 0 : 1);
}

}  // namespace

Done serve_keys(const std::string& master_path, const custody::PolicyOptions& policy,
                const std::string& socket, const std::function<void()>& ready) {
    const SystemClock clock;
    TRY(const Hash master, custody::read_master_key(master_path));
    custody::LocalSigner keys(master, policy, clock);
    TRY(const auto server, custody::serve_signer(socket, keys));
    ready();
    while (pause_ms(LOOKS_MS)) {
    }
    server->stop(GRACE_MS);
    return {};
}

Result<std::unique_ptr<SignerProcess>, std::string> SignerProcess::start(
    const std::string& master_path, const custody::PolicyOptions& policy,
    const std::string& socket) {
    std::array<int, 2> ends{};
    const int parent = getpid();
    if (::pipe(ends.data()) != 0) {
        return Err(std::string("the signer cannot be started: ") + std::strerror(errno));
    }
    const int pid = fork();
    if (pid == 0) {
        ::close(ends[0]);
        be_signer(parent, ends[1], master_path, policy, socket);
    }
    ::close(ends[1]);
    const std::string said = pid < 0 ? std::strerror(errno) : hear(ends[0]);
    ::close(ends[0]);
    auto out = std::make_unique<SignerProcess>(pid < 0 ? 0 : pid);
    return said == std::string(1, READY)
               ? Result<std::unique_ptr<SignerProcess>, std::string>(std::move(out))
               : Err(said.empty() ? std::string("the signer has ended at once") : said);
}

SignerProcess::~SignerProcess() {
    if (pid_ != 0) {
        ::kill(pid_, SIGTERM);
        while (waitpid(pid_, nullptr, 0) < 0 && errno == EINTR) {
        }
    }
}

bool SignerProcess::runs() {
    if (pid_ != 0 && waitpid(pid_, nullptr, WNOHANG) == pid_) {
        pid_ = 0;
    }
    return pid_ != 0;
}

}  // namespace otento::apps
