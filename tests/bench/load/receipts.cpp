#include "receipts.hpp"

#include <common/base/clock.hpp>

#include <fmt/core.h>
#include <fmt/ranges.h>
#include <sys/socket.h>
#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <optional>
#include <thread>

namespace otento::load {
namespace {

constexpr std::chrono::microseconds PAUSE{100};  // Interval between polls for a receipt.
constexpr double PATIENCE_MS = 30'000;

class Client {
  public:
    explicit Client(const Target& target) : target_(target), fd_(connect_to(target)) {}
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;
    ~Client() { ::close(fd_); }

    [[nodiscard]] bool connected() const noexcept { return fd_ >= 0; }

    /// Sends a JSON-RPC request and returns the response body, or nullopt if the connection failed.
    std::optional<std::string> ask(std::string_view method, std::string_view parameter) {
        const std::string request = http_request(
            target_, fmt::format(R"({{"jsonrpc":"2.0","id":1,"method":"{}","params":["{}"]}})",
                                 method, parameter));
        if (::send(fd_, request.data(), request.size(), MSG_NOSIGNAL) !=
            static_cast<ssize_t>(request.size())) {
            return std::nullopt;
        }
        std::string in;
        while (true) {
            char buffer[4096];
            const ssize_t size = ::recv(fd_, buffer, sizeof buffer, 0);
            if (size <= 0) {
                return std::nullopt;
            }
            in.append(buffer, static_cast<size_t>(size));
            const size_t head = in.find("\r\n\r\n");
            const size_t length = in.find("Content-Length: ");
            if (head != std::string::npos && length < head &&
                in.size() >= head + 4 + std::strtoul(in.c_str() + length + 16, nullptr, 10)) {
                return in.substr(head + 4);
            }
        }
    }

  private:
    const Target& target_;
    const int fd_;
};

}  // namespace

int measure_receipts(const Options& options, const std::vector<std::string>& raw) {
    const Target target = parse_url(options.rpc.front());
    Client client(target);
    if (!client.connected()) {
        return 1;
    }
    SystemClock clock;
    const uint64_t start_ns = clock.monotonic_ns();
    const auto ms_since = [&clock](uint64_t ns) {
        return static_cast<double>(clock.monotonic_ns() - ns) / 1e6;
    };
    std::vector<double> times;
    for (size_t i = 0; i < raw.size(); ++i) {
        const double due_ms = options.rate > 0 ? 1000 * static_cast<double>(i) / options.rate : 0;
        std::this_thread::sleep_for(
            std::chrono::duration<double, std::milli>(due_ms - ms_since(start_ns)));
        const uint64_t sent_ns = clock.monotonic_ns();
        const auto hash = client.ask("eth_sendRawTransaction", raw[i]);
        const size_t at = hash ? hash->find("\"0x") : std::string::npos;
        if (at == std::string::npos) {
            fmt::print(stderr, "error: transaction not accepted: {}\n",
                       hash.value_or("connection closed"));
            return 1;
        }
        const std::string wanted = hash->substr(at + 1, 66);
        while (true) {
            const auto receipt = client.ask("eth_getTransactionReceipt", wanted);
            if (!receipt || ms_since(sent_ns) > PATIENCE_MS) {
                fmt::print(stderr, "error: no receipt for {}: timed out or connection closed\n",
                           wanted);
                return 1;
            }
            if (receipt->find("\"blockHash\"") != std::string::npos) {
                break;
            }
            std::this_thread::sleep_for(PAUSE);
        }
        times.push_back(ms_since(sent_ns));
    }
    fmt::print("{{\"receipt_ms\":[{:.3f}]}}\n", fmt::join(times, ","));
    return 0;
}

}  // namespace otento::load
