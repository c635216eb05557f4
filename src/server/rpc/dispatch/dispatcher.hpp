// From a request body to its answer: finds methods, runs calls and batches, bounds both.
#pragma once

#include <common/net/client.hpp>
#include <common/net/message_peer.hpp>
#include <server/rpc/method.hpp>

#include <string>
#include <unordered_map>

namespace otento::rpc {

/// The text to send back; empty when there is nothing to answer (notifications only).
using Respond = std::function<void(std::string)>;

/// The namespaces of all methods: what the local socket serves.
[[nodiscard]] std::vector<std::string> all_modules();

/// What clients have asked to hear of later; shared by all doors of a node.
struct Interests {
    /// @param waiting  Outlives this.
    Interests(const Backend& backend, const Clock& clock, Confirmations& waiting,
              const std::function<void()>& wake)
        : confirmations(waiting),
          filters(clock, backend.sessions()),
          subscriptions(backend, waiting, wake),
          member_waits(backend, clock, wake),
          block_waits(backend, clock, wake) {}
    /// Tells everybody what is new.
    /// @return  When to call again if nobody wakes.
    std::chrono::milliseconds announce() {
        return std::min({subscriptions.announce(), member_waits.announce(),
                         block_waits.announce(member_waits.finishing())});
    }
    Confirmations& confirmations;
    Filters filters;
    Subscriptions subscriptions;
    MemberWaits member_waits;
    BlockWaits block_waits;
    /// Counts the large responses that wait for their clients. While it is exhausted, calls with a
    /// large result fail.
    net::MemoryBudget response_budget{size_t{256} << 20};
};

/// Thread-safe after construction; what it refers to outlives it, and it outlives all answers.
class Dispatcher {
  public:
    Dispatcher(Backend& backend, const Clock& clock, Interests& interests, Options options,
               std::vector<Method> methods = all_methods());
    Dispatcher(const Dispatcher&) = delete;
    Dispatcher& operator=(const Dispatcher&) = delete;

    /// Answers one body, a call or a batch; `respond` is called once, now or later, from any
    /// thread.
    ///
    /// Calls of a batch run one after the other, except that asynchronous ones which follow each
    /// other are all started before the first has answered; their order of submission is that of
    /// the batch.
    ///
    /// The large result of a single call continues in the response's stream.
    void handle(std::string body, net::MessageRespond respond, Caller caller = {});
    /// Answers one body for a caller that cannot read a stream. A result that would be streamed
    /// must fit into Options::batch_bytes_max.
    void handle(std::string body, Respond respond, Caller caller = {});

    [[nodiscard]] const Options& options() const noexcept { return options_; }

  private:
    friend class Run;

    void start_run(std::string body, net::MessageRespond respond, Caller caller, bool may_stream);
    /// Null if unknown or not enabled.
    [[nodiscard]] const Method* find(std::string_view name) const;
    [[nodiscard]] bool enabled(std::string_view name) const;

    Backend& backend_;
    const Clock& clock_;
    Interests& interests_;
    const Options options_;
    std::unordered_map<std::string_view, Method> methods_;
    std::string modules_;   ///< Result of rpc_modules.
    std::string document_;  ///< Result of rpc.discover.
};

}  // namespace otento::rpc
