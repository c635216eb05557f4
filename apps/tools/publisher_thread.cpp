#include <apps/tools/publisher_thread.hpp>

#include <apps/shared/stop_signal.hpp>

#include <common/base/inbox.hpp>
#include <common/base/logger.hpp>
#include <common/net/http.hpp>
#include <tools/attest/checkpoint_source.hpp>
#include <tools/attest/error_codes.hpp>
#include <tools/attest/publisher.hpp>
#include <tools/attest/setup.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <set>
#include <thread>

namespace otento::apps {
namespace {

using attest::PublisherStatus;

/// An idle chain's checkpoint is cosigned again after this many intervals.
constexpr uint32_t REFRESH_INTERVALS = 6;
/// With --once, the pause before nodes that were not ready are asked again.
constexpr uint32_t ONCE_PAUSE_MS = 500;
constexpr uint32_t STOP_POLL_MS = 50;

void run_in_parallel(size_t count, const std::function<void(size_t)>& task) {
    std::vector<std::jthread> threads;
    threads.reserve(count);
    for (size_t i = 0; i < count; ++i) {
        threads.emplace_back(std::cref(task), i);
    }
}

class AttestLoop final : public PublisherThread {
  public:
    explicit AttestLoop(const config::ToolOptions& tool) : tool_(tool), options_(tool.attest) {}
    ~AttestLoop() override {
        stopping_ = true;
        if (thread_.joinable()) {
            thread_.join();
        }
        if (server_) {
            server_->stop(0);
        }
    }

    ToolResult<void> start() {
        const auto stop = [this] { return is_stopping(); };
        TRY(store_, archive::open_object_store(tool_.archive_location,
                                               {.endpoint = tool_.endpoint,
                                                .region = tool_.region,
                                                .pause = [this](uint32_t ms) { return pause(ms); },
                                                .interrupted = stop}));
        TRY(nodes_, attest::open_nodes(tool_.from, {.connect_timeout_ms = options_.timeout_ms,
                                                    .timeout_ms = options_.timeout_ms,
                                                    .response_bytes_max = size_t{1} << 20,
                                                    .interrupted = stop,
                                                    .accepts_stale = true}));
        if (!options_.publisher_policy.empty()) {
            TRY(tlog::Policy policy, attest::read_policy(options_.publisher_policy));
            TRY(const tlog::SignerKey key, attest::read_log_key(options_.log_key));
            TRY_VOID(attest::check_publisher_setup(policy, key));
            publisher_.emplace(*store_, std::exchange(nodes_, {}), clock_,
                               attest::PublisherOptions{
                                   .policy = std::move(policy),
                                   .key = key,
                                   .refresh_ms = uint64_t{REFRESH_INTERVALS} * options_.interval_ms,
                                   .deliver = options_.deliver.value_or(true),
                                   .post = attest::make_witness_post(options_.timeout_ms, stop),
                                   .for_each = run_in_parallel,
                                   .stop = stop});
            TRY_VOID(serve_metrics());
        }
        if (!tool_.once) {
            thread_ = std::jthread([this] { run(); });
        }
        return {};
    }

    ToolResult<void> finish() override {
        if (!tool_.once) {
            return {};
        }
        const uint64_t deadline_ns = clock_.monotonic_ns() + options_.timeout_ms * NS_PER_MS;
        auto error = step();
        while (has_temporary_problem_ && clock_.monotonic_ns() < deadline_ns &&
               pause(ONCE_PAUSE_MS)) {
            error = step();
        }
        if (error) {
            return Err(*std::move(error));
        }
        return {};
    }

    void raise_alarm(ToolError error) override {
        if (publisher_ && !tool_.once) {
            logger::error("attest", "{}", text_with_code(error));
            alarm_.set(std::make_shared<const ToolError>(std::move(error)));
            static_cast<void>(pause(REFRESH_INTERVALS * options_.interval_ms));
        }
    }

  private:
    [[nodiscard]] bool is_stopping() const { return stopping_ || stop_wanted(); }

    /// Sleeps for `ms` milliseconds. Returns false, possibly early, if the thread should stop.
    [[nodiscard]] bool pause(uint32_t ms) const {
        for (uint32_t slept = 0; slept < ms && !is_stopping(); slept += STOP_POLL_MS) {
            std::this_thread::sleep_for(
                std::chrono::milliseconds(std::min(STOP_POLL_MS, ms - slept)));
        }
        return !is_stopping();
    }

    void run() {
        // The first pause lets the archiver create the archive, or catch up with a witness.
        for (uint32_t ms = std::min(options_.interval_ms, ONCE_PAUSE_MS); pause(ms);
             ms = options_.interval_ms) {
            static_cast<void>(step());
        }
    }

    /// Publishes or relays a checkpoint, and reports the result. Returns the error that matters
    /// most.
    std::optional<ToolError> step() {
        if (!publisher_) {
            const std::vector<ToolError> problems = relay();
            record_problems(problems);
            return problems.empty() ? std::nullopt : std::optional(problems.front());
        }
        PublisherStatus status = publisher_->step();
        if (const auto alarm = alarm_.get()) {
            status.archive_conflict = true;
            status.error = *alarm;
        }
        if (is_stopping()) {
            return status.error;  // Do not report a request that our own shutdown has aborted.
        }
        const std::vector<ToolError> problems = status.problems();
        record_problems(problems);
        if (status.attested_size != logged_size_ && !status.error) {
            logged_size_ = status.attested_size;
            logger::info("attest", "blocks 0 to {} are attested", logged_size_ - 1);
        }
        metrics_.set(std::make_shared<const std::string>(attest::status_metrics(status)));
        if (tool_.json) {
            print_json(attest::status_json(status));
        }
        const auto conflict = std::ranges::find_if(problems, attest::is_conflict, &ToolError::code);
        return conflict == problems.end() ? status.error : std::optional(*conflict);
    }

    /// Gives the archive's checkpoint to the nodes, for an archiver that has no log key.
    std::vector<ToolError> relay() {
        const auto note = attest::read_archive_checkpoint(*store_);
        if (!note) {
            return {note.error()};
        }
        std::vector<ToolError> out;
        for (size_t i = 0; *note && i < nodes_.size(); ++i) {
            if (const auto delivered = nodes_[i].publish(**note); !delivered) {
                out.push_back(delivered.error());
            }
        }
        return out;
    }

    /// Records the problems of a step. Logs each when it appears, and logs when all have ended.
    void record_problems(const std::vector<ToolError>& problems) {
        if (is_stopping()) {
            return;
        }
        has_temporary_problem_ = std::ranges::any_of(problems, &ToolError::temporary);
        std::set<std::string> texts;
        for (const ToolError& problem : problems) {
            texts.insert(problem.text);
            if (logged_problems_.contains(problem.text)) {
                continue;
            }
            if (attest::is_conflict(problem.code)) {
                logger::error("attest", "{}", text_with_code(problem));
            } else {
                logger::warn("attest", "{}", text_with_code(problem));
            }
        }
        if (texts.empty() && !logged_problems_.empty()) {
            logger::info("attest", "the earlier problems with checkpoints have ended");
        }
        logged_problems_ = std::move(texts);
    }

    ToolResult<void> serve_metrics() {
        if (options_.metrics_port == 0) {
            return {};
        }
        metrics_.set(std::make_shared<const std::string>(attest::status_metrics({})));
        const auto handle = [this](const net::HttpRequest& request,
                                   const net::HttpRespond& respond) {
            const bool found = request.target == "/metrics";
            respond({.status = found ? 200U : 404U,
                     .content_type = "text/plain; version=0.0.4",
                     .body = found ? *metrics_.get() : "The publisher serves only /metrics.\n"});
        };
        auto server = net::HttpServer::start({.host = options_.metrics_host,
                                              .port = options_.metrics_port,
                                              .threads = 1,
                                              .body_bytes_max = 1024,
                                              .connections_max = 64,
                                              .open_paths = {"/metrics"}},
                                             handle);
        if (!server) {
            return tool_failure(attest::ATTEST_SETUP_INVALID,
                                fmt::format("cannot serve metrics at {}:{} (--attest.metrics): {}",
                                            options_.metrics_host, options_.metrics_port,
                                            to_string(server.error())));
        }
        server_ = *std::move(server);
        return {};
    }

    const config::ToolOptions& tool_;
    const config::AttestOptions& options_;
    const SystemClock clock_;
    std::atomic<bool> stopping_ = false;
    std::unique_ptr<archive::ObjectStore> store_;
    std::vector<attest::NodeClient> nodes_;  ///< Empty if `publisher_` owns them.
    std::optional<attest::Publisher> publisher_;
    std::set<std::string> logged_problems_;
    bool has_temporary_problem_ = false;
    uint64_t logged_size_ = 0;
    Published<std::string> metrics_;
    Published<ToolError> alarm_;
    std::unique_ptr<net::HttpServer> server_;
    std::jthread thread_;
};

}  // namespace

std::optional<std::string> check_publisher_flags(const config::ToolOptions& tool) {
    const config::AttestOptions& options = tool.attest;
    if (options.publisher_policy.empty() != options.log_key.empty()) {
        return "--attest and --log-key must be given together";
    }
    if (options.publisher_policy.empty() && options.metrics_port != 0) {
        return "--attest.metrics needs --attest";
    }
    if (tool.repair && (!options.publisher_policy.empty() || options.deliver.value_or(false))) {
        return "--repair cannot be combined with --attest or --attest.deliver";
    }
    return std::nullopt;
}

ToolResult<std::unique_ptr<PublisherThread>> start_publisher(const config::ToolOptions& tool) {
    if (tool.attest.publisher_policy.empty() && !tool.attest.deliver.value_or(false)) {
        return std::unique_ptr<PublisherThread>();
    }
    auto out = std::make_unique<AttestLoop>(tool);
    TRY_VOID(out->start());
    return std::unique_ptr<PublisherThread>(std::move(out));
}

}  // namespace otento::apps
