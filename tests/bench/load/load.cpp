// Load generator: signs transfers beforehand and posts them one by one (or in batches) over
// keep-alive connections to one or several nodes, as fast as they are taken or at a given rate.
// Prints one JSON line.
//
// One epoll thread, so that the generator's own share of a small machine stays known.
#include "receipts.hpp"

#include <common/base/clock.hpp>
#include <common/cli/read_arguments.hpp>

#include <fmt/core.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cstring>
#include <deque>

namespace otento::load {
namespace {

constexpr uint64_t RETRY_NS = 50'000'000;

struct Connection {
    int fd = -1;
    const Target* target = nullptr;
    std::string out;
    size_t sent = 0;
    std::string in;
    size_t first = 0;
    unsigned expected = 0;
};

/// A refused transaction and when to offer it again.
struct Retry {
    size_t index = 0;
    uint64_t due_ns = 0;
};

class Load {
  public:
    Load(const Options& options, std::vector<std::string> raw)
        : options_(options), raw_(std::move(raw)) {
        for (const std::string& url : options.rpc) {
            targets_.push_back(parse_url(url));
        }
    }

    int run() {
        epoll_ = epoll_create1(0);
        connections_.resize(options_.connections);
        for (size_t i = 0; i < connections_.size(); ++i) {
            if (!open(connections_[i], targets_[i % targets_.size()])) {
                return 1;
            }
        }
        const uint64_t start = clock_.monotonic_ns();
        start_ns_ = start;
        for (Connection& connection : connections_) {
            feed(connection);
        }
        std::vector<epoll_event> events(256);
        while (!done() && open_ > 0) {
            const int n = epoll_wait(epoll_, events.data(), static_cast<int>(events.size()),
                                     idle_.empty() ? 1000 : 1);
            for (int i = 0; i < n; ++i) {
                auto& connection = connections_[events[static_cast<size_t>(i)].data.u64];
                if (!pump(connection)) {
                    close_connection(connection);
                }
            }
            std::vector<Connection*> waiting;
            waiting.swap(idle_);
            for (Connection* connection : waiting) {
                feed(*connection);
            }
        }
        const double seconds = static_cast<double>(clock_.monotonic_ns() - start) / 1e9;
        fmt::print(
            "{{\"sent\":{},\"accepted\":{},\"refused\":{},\"seconds\":{:.4f},\"per_second\":{:.1f},"
            "\"first_error\":\"{}\"}}\n",
            sent_, accepted_, answered_ - accepted_, seconds,
            static_cast<double>(accepted_) / seconds, first_error_);
        return done() ? 0 : 1;
    }

  private:
    bool open(Connection& connection, const Target& target) {
        connection.target = &target;
        connection.fd = connect_to(target);
        if (connection.fd < 0) {
            return false;
        }
        epoll_event event{};
        event.events = EPOLLIN;
        event.data.u64 = static_cast<uint64_t>(&connection - connections_.data());
        epoll_ctl(epoll_, EPOLL_CTL_ADD, connection.fd, &event);
        ++open_;
        return true;
    }

    void close_connection(Connection& connection) {
        answered_ += connection.expected;
        connection.expected = 0;
        ::close(connection.fd);
        connection.fd = -1;
        --open_;
    }

    [[nodiscard]] bool time_is_up() const {
        return options_.seconds > 0 &&
               static_cast<double>(clock_.monotonic_ns() - start_ns_) / 1e9 >= options_.seconds;
    }
    [[nodiscard]] bool exhausted() const {
        return again_.empty() && (next_ >= raw_.size() || time_is_up());
    }
    /// Refused ones that must be offered again outlive the time: what follows them waits for them.
    [[nodiscard]] bool done() const { return exhausted() && answered_ == sent_; }

    /// Gives the connection its next request, or parks it until the rate allows one.
    void feed(Connection& connection) {
        if (connection.fd < 0 || exhausted()) {
            return;
        }
        if (!again_.empty() && again_.front().due_ns <= clock_.monotonic_ns()) {
            const size_t index = again_.front().index;
            again_.pop_front();
            post(connection, index, 1);
            return;
        }
        if (next_ >= raw_.size() || time_is_up()) {
            idle_.push_back(&connection);  // Others may be refused and need another try.
            return;
        }
        if (options_.rate > 0) {
            const double due =
                static_cast<double>(clock_.monotonic_ns() - start_ns_) / 1e9 * options_.rate;
            if (static_cast<double>(next_) > due) {
                idle_.push_back(&connection);
                return;
            }
        }
        const size_t count = std::min<size_t>(options_.batch, raw_.size() - next_);
        const size_t first = next_;
        next_ += count;
        post(connection, first, count);
    }

    void post(Connection& connection, size_t first, size_t count) {
        std::string body;
        sent_ += count;
        connection.first = first;
        for (size_t i = 0; i < count; ++i) {
            body += fmt::format(
                "{}{{\"jsonrpc\":\"2.0\",\"id\":{},\"method\":\"eth_sendRawTransaction\","
                "\"params\":[\"{}\"]}}",
                i == 0 ? "" : ",", first + i, raw_[first + i]);
        }
        if (options_.batch > 1) {
            body = "[" + body + "]";
        }
        connection.expected = static_cast<unsigned>(count);
        connection.out = http_request(*connection.target, body);
        connection.sent = 0;
        connection.in.clear();
        while (connection.sent < connection.out.size()) {
            const ssize_t n = send(connection.fd, connection.out.data() + connection.sent,
                                   connection.out.size() - connection.sent, MSG_NOSIGNAL);
            if (n <= 0) {
                return;
            }
            connection.sent += static_cast<size_t>(n);
        }
    }

    /// Reads what is there; false when the connection ended.
    bool pump(Connection& connection) {
        char buffer[65536];
        const ssize_t n = recv(connection.fd, buffer, sizeof buffer, MSG_DONTWAIT);
        if (n < 0 && (errno == EAGAIN || errno == EINTR)) {
            return true;
        }
        if (n <= 0) {
            first_error_ = fmt::format("{} closed a connection: {}", connection.target->host,
                                       n == 0 ? "end of stream" : strerror(errno));
            return false;
        }
        connection.in.append(buffer, static_cast<size_t>(n));
        const size_t head = connection.in.find("\r\n\r\n");
        if (head == std::string::npos) {
            return true;
        }
        const size_t length_at = connection.in.find("ontent-");
        size_t length = 0;
        for (size_t at = length_at; at != std::string::npos && at < head;
             at = connection.in.find("ontent-", at + 1)) {
            if (strncasecmp(connection.in.c_str() + at, "ontent-length:", 14) == 0) {
                length = std::stoul(connection.in.substr(at + 14));
            }
        }
        if (connection.in.size() < head + 4 + length) {
            return true;
        }
        const std::string body = connection.in.substr(head + 4, length);
        answered_ += connection.expected;
        take_answers(body, connection);
        connection.expected = 0;
        feed(connection);
        return true;
    }

    /// One answer after the other, each with the place of its transaction as id.
    void take_answers(const std::string& body, const Connection& connection) {
        constexpr std::string_view BEGIN = "\"jsonrpc\"";
        for (size_t at = body.find(BEGIN); at != std::string::npos;) {
            const size_t next = body.find(BEGIN, at + 1);
            const std::string answer = body.substr(at, next - at);
            at = next;
            if (answer.find("\"result\":\"0x") != std::string::npos) {
                ++accepted_;
                continue;
            }
            const size_t message = answer.find("\"message\":\"");
            if (message != std::string::npos && first_error_.empty()) {
                first_error_ =
                    answer.substr(message + 11, answer.find('"', message + 11) - message - 11);
            }
            const size_t id = answer.find("\"id\":");
            if (options_.retry && id != std::string::npos) {
                const size_t index = std::strtoul(answer.c_str() + id + 5, nullptr, 10);
                if (index - connection.first < connection.expected) {
                    again_.push_back({index, clock_.monotonic_ns() + RETRY_NS});
                }
            }
        }
    }

    const Options& options_;
    std::vector<std::string> raw_;
    std::vector<Target> targets_;
    std::vector<Connection> connections_;
    std::vector<Connection*> idle_;
    SystemClock clock_;
    int epoll_ = -1;
    size_t open_ = 0;
    std::deque<Retry> again_;
    size_t next_ = 0;
    size_t sent_ = 0;
    size_t answered_ = 0;
    size_t accepted_ = 0;
    uint64_t start_ns_ = 0;
    std::string first_error_;
};

}  // namespace
}  // namespace otento::load

int main(int argc, char** argv) {
    using namespace otento;
    using enum cli::ValueKind;
    load::Options o;
    const cli::Command about{
        .flags = "--rpc URL --accounts FILE",
        .arguments = "[URL…]",
        .summary = "Posts signed transfers to Ethereum JSON-RPC nodes and prints one JSON line."};
    const cli::Flag flags[] = {
        {{"rpc", "URL"}, each(text, o.rpc), "http://IP:PORT of a node; several share the load"},
        {{"accounts"}, {path, o.accounts}, "accounts.json with private keys"},
        {{"token"},
         {word, o.token},
         "ERC-20 address: sends token transfers instead of native ones"},
        {{"chain-id"}, {number, o.chain_id}, "Chain id to sign for"},
        {{"count"}, {number, o.count}, "Transactions"},
        {{"connections"}, {number, o.connections}, "Connections, shared by the nodes"},
        {{"senders"}, {number, o.senders}, "Accounts used"},
        {{"recipients"},
         {number, o.recipients, std::identity{}, "must be 1 or more"},
         "Addresses that are sent to, in turn"},
        {{"recipient-accounts"},
         {path, o.recipient_accounts},
         "Send to the accounts of this file instead, in turn"},
        {{"amount"}, {number, o.amount}, "Wei or token units per transfer"},
        {{"batch"}, {number, o.batch}, "Calls per HTTP request"},
        {{"rate"}, {decimal, o.rate}, "Transactions per second; 0: as fast as they are taken"},
        {{"seconds"}, {decimal, o.seconds}, "Offer nothing new after so many; 0: no limit"},
        {{"retry"}, {toggle, o.retry}, "Offer refused ones again until they are taken"},
        {{"receipts"},
         {toggle, o.receipts},
         "One after the other at the rate, and the milliseconds until each has its receipt"},
        {{"first-nonce"}, {number, o.first_nonce}, "Nonce of every sender's first transaction"},
    };
    if (const auto code =
            cli::read_arguments("otento-load", about, flags, {argv, static_cast<size_t>(argc)})) {
        return *code;
    }
    if (o.rpc.empty() || o.accounts.empty()) {
        return cli::misused("--rpc and --accounts are needed; see otento-load --help");
    }
    auto raw = load::sign_all(o, load::read_keys(o.accounts, o.senders));
    return o.receipts ? load::measure_receipts(o, raw) : load::Load(o, std::move(raw)).run();
}
