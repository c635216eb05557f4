#include <server/rpc/dispatch/dispatcher.hpp>

#include <common/base/logger.hpp>
#include <common/jsonrpc/envelope.hpp>
#include <server/rpc/dispatch/discover.hpp>
#include <server/rpc/dispatch/result_stream.hpp>
#include <server/rpc/dispatch/session_query.hpp>
#include <server/rpc/errors.hpp>

#include <algorithm>
#include <atomic>
#include <iterator>
#include <set>

namespace otento::rpc {

using jsonrpc::Document;
using jsonrpc::Message;
using jsonrpc::Request;

namespace {

// These tell of the dispatcher itself.
constexpr Method MODULES_METHOD = {
    .name = "rpc_modules",
    .reads = Reads::nothing,
    .signature = "-> enabled namespaces and their versions",
    .summary = "Lists the JSON-RPC namespaces that this endpoint serves."};
constexpr Method DISCOVER_METHOD = {
    .name = "rpc.discover",
    .reads = Reads::nothing,
    .signature = "-> OpenRPC document",
    .summary = "Returns an OpenRPC document that describes the methods of this endpoint."};

Error method_not_found(std::string_view name) {
    return {.code = jsonrpc::METHOD_NOT_FOUND,
            .message = fmt::format("the method {} does not exist/is not available", name)};
}

Error batch_response_too_large() {
    return {.code = jsonrpc::RESPONSE_TOO_LARGE, .message = "response too large"};
}

Error result_too_large() {
    return coded_error(error_codes::RESULT_TOO_LARGE,
                       fmt::format("the result is larger than the limit of {} bytes: request less "
                                   "data in one call",
                                   RESULT_BYTES_MAX),
                       jsonrpc::LIMIT_EXCEEDED);
}

Error response_memory_full() {
    return coded_error(error_codes::RESPONSE_MEMORY_FULL,
                       "the node cannot send a large response now, because too many others are "
                       "waiting for their clients to read them: retry shortly",
                       jsonrpc::LIMIT_EXCEEDED);
}

std::string_view module_of(std::string_view name) {
    return name.substr(0, std::min(name.find_first_of("_."), name.size()));
}

std::string error_response(std::string_view id, const Error& error) {
    Writer out;
    jsonrpc::write_error(out, id, error);
    return out.take();
}

std::string response(std::string_view id, const Outcome& outcome) {
    if (!outcome) {
        return error_response(id, outcome.error());
    }
    Writer out;
    jsonrpc::begin_result(out, id);
    out.raw(*outcome);
    jsonrpc::end_result(out);
    return out.take();
}

/// The place where exceptions end (of the standard library: memory, mostly).
Error crashed(std::string_view method, const char* what) {
    static std::atomic<uint64_t> serial = 0;
    const uint64_t id = ++serial;
    logger::error("rpc", "method handler crashed method={} incident={} what={}", method, id, what);
    return {.code = jsonrpc::INTERNAL_ERROR,
            .message = fmt::format("method handler crashed (incident {})", id)};
}

/// Reads the requests of a body. GoQuorum does not look at their member "jsonrpc".
jsonrpc::Message read_requests(jsonrpc::Value root, const Options& options,
                               const Backend& backend) {
    jsonrpc::Message out = jsonrpc::read_message(root, options.batch_items_max);
    if (out.has_wrong_version && backend.view()->config().serves_as_goquorum()) {
        out = jsonrpc::read_message(root, options.batch_items_max, jsonrpc::VersionRule::ignored);
    }
    return out;
}

}  // namespace

/// One body being answered. Owned by whoever is at work on it: the driver, an executor's task, or
/// the replies that are awaited.
class Run : public std::enable_shared_from_this<Run> {
  public:
    Run(Dispatcher& dispatcher, Document document, net::MessageRespond respond, Caller caller,
        bool may_stream)
        : dispatcher_(dispatcher),
          caller_(std::move(caller)),
          document_(std::move(document)),
          message_(read_requests(document_.root(), dispatcher.options_, dispatcher.backend_)),
          respond_(std::move(respond)),
          may_stream_(may_stream && !message_.batch),
          answers_(message_.requests.size()) {
        const uint64_t timeout_ms = dispatcher.options_.request_timeout_ms;
        if (timeout_ms != 0) {
            deadline_ns_ = dispatcher.clock_.monotonic_ns() + timeout_ms * 1'000'000;
        }
    }

    /// Obtains the chain view that all calls share, and then runs them.
    void begin() {
        sessions_ = caller_.accepts_stale ? nullptr : dispatcher_.backend_.sessions();
        std::optional<consistency::Query> query;
        for (size_t i = 0; sessions_ != nullptr && i < message_.requests.size(); ++i) {
            const Request& request = message_.requests[i];
            if (const Method* method = request.error ? nullptr : dispatcher_.find(request.method)) {
                extend_session_query(query, method->reads.kind, request, dispatcher_.backend_);
            }
        }
        view_ = !query           ? dispatcher_.backend_.view()
                : query->empty() ? sessions_->current_view()
                                 : nullptr;
        if (view_) {
            drive();
            return;
        }
        sessions_->prepare(*std::move(query), [self = shared_from_this()](auto snapshot) {
            self->resume(std::move(snapshot));
        });
    }

    /// Runs calls in order until one has to wait for others, or for the executor.
    void drive() {
        while (next_ < message_.requests.size()) {
            const Request& request = message_.requests[next_];
            const Method* method = request.error ? nullptr : dispatcher_.find(request.method);
            const bool async = method != nullptr && method->async != nullptr;
            if (!async && !release_and_reacquire()) {
                return;  // The last reply goes on here.
            }
            if (method != nullptr && method->slow && !on_executor_ &&
                dispatcher_.options_.executor) {
                on_executor_ = true;
                dispatcher_.options_.executor([self = shared_from_this()] { self->drive(); });
                return;
            }
            start(next_++, request, method);
        }
        if (release_and_reacquire()) {
            finish();
        }
    }

  private:
    void resume(std::optional<consistency::Snapshot> snapshot) {
        if (snapshot) {
            view_ = std::move(snapshot->head.view);
            pending_ = std::move(snapshot->pending);
        } else {
            unavailable_ = session_unavailable(dispatcher_.backend_);
            if (caller_.unavailable) {
                *caller_.unavailable = true;
            }
        }
        drive();
    }

    /// True when no reply is awaited. Otherwise the driver's token is gone and the last reply
    /// drives on.
    bool release_and_reacquire() {
        if (tokens_.fetch_sub(1, std::memory_order_acq_rel) != 1) {
            return false;
        }
        tokens_.store(1, std::memory_order_relaxed);
        return true;
    }

    void replied() {
        if (tokens_.fetch_sub(1, std::memory_order_acq_rel) != 1) {
            return;
        }
        tokens_.store(1, std::memory_order_relaxed);
        const bool work_left = next_ < message_.requests.size();
        if (work_left && dispatcher_.options_.executor) {
            on_executor_ = true;
            dispatcher_.options_.executor([self = shared_from_this()] { self->drive(); });
        } else {
            drive();
        }
    }

    void start(size_t index, const Request& request, const Method* method) {
        const auto refusal = refuse(request, method);
        if (refusal) {
            answer(index, error_response(request.id, *refusal));
        } else if (method->async != nullptr) {
            start_async(index, request, *method);
        } else {
            answer(index, run_sync(request, *method));
            reserve_memory();
        }
    }

    /// Why a request is not run at all.
    std::optional<Error> refuse(const Request& request, const Method* method) const {
        if (request.error) {
            return request.error;
        }
        if (method == nullptr) {
            return method_not_found(request.method);
        }
        if (method->changes_cluster) {
            const OperatorGuard& guard = dispatcher_.options_.operator_guard;
            if (auto rejection = guard.check(method->name, caller_.credentials)) {
                return rejection;
            }
        }
        if (dispatcher_.options_.refusal) {
            if (std::string reason = dispatcher_.options_.refusal(); !reason.empty()) {
                return coded_error(error_codes::NODE_NOT_SERVING, std::move(reason));
            }
        }
        if (unavailable_) {
            return unavailable_;
        }
        const size_t bytes = bytes_.load(std::memory_order_relaxed);
        if (cut_off_ || bytes > batch_bytes_max()) {
            return batch_response_too_large();
        }
        if ((reservation_ || method->consumes_result) && budget().exhausted()) {
            return response_memory_full();
        }
        if (dispatcher_.clock_.monotonic_ns() >= deadline_ns_) {
            return timed_out();
        }
        return std::nullopt;
    }

    Context context() const {
        return {.backend = dispatcher_.backend_,
                .options = dispatcher_.options_,
                .confirmations = dispatcher_.interests_.confirmations,
                .filters = dispatcher_.interests_.filters,
                .subscriptions = dispatcher_.interests_.subscriptions,
                .member_waits = dispatcher_.interests_.member_waits,
                .block_waits = dispatcher_.interests_.block_waits,
                .view = view_,
                .clock = dispatcher_.clock_,
                .deadline_ns = deadline_ns_,
                .caller = caller_,
                .pending = pending_ ? &*pending_ : nullptr};
    }

    std::string run_sync(const Request& request, const Method& method) {
        try {
            const Params params(request.params);
            Writer out(method.consumes_result ? SIZE_MAX : RESULT_BYTES_MAX);
            jsonrpc::begin_result(out, request.id);
            Result<void, Error> done = params.at_most(method.params_max());
            if (done && method.sync == nullptr) {
                out.raw(method.name == DISCOVER_METHOD.name ? dispatcher_.document_
                                                            : dispatcher_.modules_);
            } else if (done) {
                Context seen = context();
                done = method.sync(seen, params, out);
                std::ranges::move(seen.after_answer, std::back_inserter(after_answer_));
                if (done && seen.stream) {
                    return run_stream(request, std::move(seen), std::move(out));
                }
            }
            if (done && !method.consumes_result) {
                done = check_memory(out);
            }
            if (!done) {
                return error_response(request.id, done.error());
            }
            jsonrpc::end_result(out);
            return out.take();
        } catch (const std::exception& exception) {
            return error_response(request.id, crashed(method.name, exception.what()));
        }
    }

    /// Returns the response to a call whose result is in `seen.stream`, or its first chunk if the
    /// rest can follow in `rest_`. Otherwise the result is cut off at the size limit of a batch.
    std::string run_stream(const Request& request, Context seen, Writer out) {
        if (request.notification) {
            return {};
        }
        const size_t batch_max = std::min(batch_bytes_max(), RESULT_BYTES_MAX);
        const size_t room = batch_max - std::min(batch_max, bytes_.load(std::memory_order_relaxed));
        const ChunkSize size =
            may_stream_ ? first_chunk_size(budget()) : ChunkSize{.target = room, .max = room};
        const auto complete = seen.stream->write(seen, size, out);
        if (!complete) {
            return error_response(request.id, complete.error());
        }
        if (!*complete && !may_stream_) {
            cut_off_ = true;
            return error_response(request.id, batch_response_too_large());
        }
        if (const auto fits = check_memory(out); !fits) {
            return error_response(request.id, fits.error());
        }
        if (*complete) {
            jsonrpc::end_result(out);
            return out.take();
        }
        std::string first = out.take();
        first.shrink_to_fit();
        seen.pending = nullptr;  // The stream outlives this object.
        rest_ = continue_response(request.method, std::move(seen), std::move(out), budget());
        return first;
    }

    /// As in geth, a configured limit of 0 means that there is none.
    [[nodiscard]] size_t batch_bytes_max() const {
        const size_t configured = dispatcher_.options_.batch_bytes_max;
        return configured == 0 ? SIZE_MAX : configured;
    }

    [[nodiscard]] const net::MemoryBudget& budget() const {
        return dispatcher_.interests_.response_budget;
    }

    /// Fails if the node cannot keep the response in `out` until the client has read it.
    [[nodiscard]] Result<void, Error> check_memory(const Writer& out) const {
        if (out.overflowed()) {
            return Err(result_too_large());
        }
        if (out.size() > SMALL_RESPONSE_BYTES && budget().exhausted()) {
            return Err(response_memory_full());
        }
        return {};
    }

    /// Counts the responses so far against the budget, unless they are small.
    void reserve_memory() {
        if (const size_t bytes = bytes_.load(std::memory_order_relaxed);
            bytes > SMALL_RESPONSE_BYTES) {
            reservation_.reset();
            reservation_ = std::make_shared<net::Reservation>(
                budget(), message_.batch ? bytes : answers_.front().capacity());
        }
    }

    void start_async(size_t index, const Request& request, const Method& method) {
        tokens_.fetch_add(1, std::memory_order_relaxed);
        // A method that crashes after it has replied, or replies twice, must not answer again.
        const auto open = std::make_shared<std::atomic<bool>>(true);
        const Reply reply = [self = shared_from_this(), index, id = request.id,
                             open](const Outcome& outcome) {
            if (open->exchange(false)) {
                self->answer(index, response(id, outcome));
                self->replied();
            }
        };
        try {
            const Params params(request.params);
            if (const auto counted = params.at_most(method.params_max()); !counted) {
                reply(Err(counted.error()));
                return;
            }
            Context seen = context();
            const bool announces = sessions_ != nullptr && method.shows_newest_block;
            method.async(seen, params,
                         announces ? after_announcement(dispatcher_.backend_, reply) : reply);
        } catch (const std::exception& exception) {
            reply(Err(crashed(method.name, exception.what())));
        }
    }

    void answer(size_t index, std::string text) {
        if (message_.requests[index].notification) {
            return;
        }
        bytes_.fetch_add(text.size(), std::memory_order_relaxed);
        answers_[index] = std::move(text);
    }

    void finish() {
        reserve_memory();
        net::MessageResponse out(message_.batch ? join_answers() : std::move(answers_.front()));
        out.rest = std::move(rest_);
        out.reservation = std::move(reservation_);
        respond_(std::move(out));
        for (const auto& task : after_answer_) {
            task();
        }
    }

    std::string join_answers() const {
        std::string out;
        out.reserve(bytes_.load(std::memory_order_relaxed) + answers_.size() + 2);
        for (const auto& text : answers_) {
            if (!text.empty()) {
                out += out.empty() ? '[' : ',';
                out += text;
            }
        }
        if (!out.empty()) {
            out += ']';
        }
        return out;
    }

    Dispatcher& dispatcher_;
    const Caller caller_;
    const Document document_;
    const Message message_;
    const net::MessageRespond respond_;
    const bool may_stream_;
    /// One for all calls of a batch. Clients rely on it: ethers asks for a receipt and for the
    /// height in one batch, and waits for the next block if there is no receipt. Were the height
    /// newer, and no other block came, it would wait for ever.
    std::shared_ptr<const chain::ChainView> view_;
    consistency::Service* sessions_ = nullptr;  ///< Null if the request has no session guarantees.
    std::optional<consistency::Pending> pending_;
    std::optional<Error> unavailable_;  ///< Set if the session guarantees cannot be given.
    std::vector<std::string> answers_;  ///< Each slot is written by one thread, once.
    uint64_t deadline_ns_ = UINT64_MAX;
    std::atomic<size_t> bytes_ = 0;
    /// One for the driver, one for each reply awaited. Who takes the last one drives.
    std::atomic<size_t> tokens_ = 1;
    size_t next_ = 0;                                  ///< Of the driver.
    std::vector<std::function<void()>> after_answer_;  ///< Of the driver.
    std::shared_ptr<net::ResponseStream> rest_;        ///< Of the driver.
    net::ReservationPtr reservation_;                  ///< Of the driver.
    bool cut_off_ = false;      ///< Of the driver. A result did not fit into the batch.
    bool on_executor_ = false;  ///< Of the driver.
};

Dispatcher::Dispatcher(Backend& backend, const Clock& clock, Interests& interests, Options options,
                       std::vector<Method> methods)
    : backend_(backend), clock_(clock), interests_(interests), options_(std::move(options)) {
    std::set<std::string_view> modules = {"rpc"};
    std::vector<Method> served = {MODULES_METHOD, DISCOVER_METHOD};
    for (const auto& method : methods) {
        ASSERT((method.sync != nullptr) != (method.async != nullptr));
        const bool fresh = methods_.emplace(method.name, method).second;
        ASSERT(fresh);
        if (enabled(method.name)) {
            modules.insert(module_of(method.name));
            served.push_back(method);
        }
    }
    methods_.emplace(MODULES_METHOD.name, MODULES_METHOD);
    methods_.emplace(DISCOVER_METHOD.name, DISCOVER_METHOD);
    document_ = openrpc_document(std::move(served), backend.client_version());
    Writer out;
    out.begin_object();
    for (const auto module : modules) {
        out.key(module).string("1.0");
    }
    out.end_object();
    modules_ = out.take();
}

bool Dispatcher::enabled(std::string_view name) const {
    const auto module = module_of(name);
    return module == "rpc" || std::find(options_.modules.begin(), options_.modules.end(), module) !=
                                  options_.modules.end();
}

const Method* Dispatcher::find(std::string_view name) const {
    const auto found = methods_.find(name);
    return found == methods_.end() || !enabled(name) ? nullptr : &found->second;
}

void Dispatcher::handle(std::string body, net::MessageRespond respond, Caller caller) {
    start_run(std::move(body), std::move(respond), std::move(caller), true);
}

void Dispatcher::handle(std::string body, Respond respond, Caller caller) {
    start_run(
        std::move(body),
        [respond = std::move(respond)](net::MessageResponse out) { respond(std::move(out.text)); },
        std::move(caller), false);
}

void Dispatcher::start_run(std::string body, net::MessageRespond respond, Caller caller,
                           bool may_stream) {
    auto document = jsonrpc::parse(std::move(body));
    if (!document) {
        respond(jsonrpc::parse_error_response(document.error()));
        return;
    }
    std::make_shared<Run>(*this, *std::move(document), std::move(respond), std::move(caller),
                          may_stream)
        ->begin();
}

std::vector<std::string> all_modules() {
    std::set<std::string> names;
    for (const Method& method : all_methods()) {
        names.emplace(module_of(method.name));
    }
    return {names.begin(), names.end()};
}

std::vector<Method> all_methods() {
    std::vector<Method> out;
    add_node_methods(out);
    add_block_methods(out);
    add_transaction_methods(out);
    add_state_methods(out);
    add_call_methods(out);
    add_simulate_methods(out);
    add_fee_methods(out);
    add_log_methods(out);
    add_filter_methods(out);
    add_subscribe_methods(out);
    add_send_methods(out);
    add_sign_methods(out);
    add_config_methods(out);
    add_personal_methods(out);
    add_debug_methods(out);
    add_txpool_methods(out);
    add_admin_methods(out);
    add_trace_methods(out);
    add_modified_methods(out);
    add_state_dump_methods(out);
    add_raft_methods(out);
    add_why_pending_methods(out);
    add_member_methods(out);
    add_autopilot_methods(out);
    add_fork_methods(out);
    add_permission_list_methods(out);
    add_permission_change_methods(out);
    add_genesis_methods(out);
    add_attestation_methods(out);
    add_unsupported_methods(out);
    return out;
}

}  // namespace otento::rpc
