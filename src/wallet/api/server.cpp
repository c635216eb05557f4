#include <wallet/api/server.hpp>

#include <wallet/api/dispatch.hpp>
#include <wallet/api/jobs.hpp>
#include <wallet/payments/schema.hpp>
#include <wallet/payments/worker.hpp>

#include <fmt/format.h>

#include <charconv>
#include <thread>

namespace otento::api {

namespace {

using payments::Outcome;

/// How long requests in progress may take to finish at shutdown.
constexpr uint32_t GRACE_MS = 1'000;
// The worker's pause between steps: with pending payments, without any, and after an error.
constexpr uint32_t BUSY_PAUSE_MS = 4;
constexpr uint32_t IDLE_PAUSE_MS = 250;
constexpr uint32_t ERROR_PAUSE_MS = 500;

class HttpWalletServer final : public Server {
  public:
    HttpWalletServer(const Settings& settings, payments::Coin coin)
        : context_(settings, std::move(coin)) {}
    ~HttpWalletServer() override {
        if (server_) {
            server_->stop(GRACE_MS);
        }
    }

    Result<void, std::string> listen(const std::string& host, uint16_t port) {
        auto started =
            net::HttpServer::start({.host = host,
                                    .port = port,
                                    .threads = 4,
                                    .body_bytes_max = size_t{12} << 20,  // 8 MiB in base64.
                                    .virtual_hosts = {context_.settings.demo ? "localhost" : "*"}},
                                   [this](net::HttpRequest http, net::HttpRespond respond) {
                                       dispatch(context_, http, respond);
                                   });
        if (!started) {
            return Err(fmt::format("cannot listen on {}:{}: {}", host, port,
                                   net::to_string(started.error())));
        }
        server_ = *std::move(started);
        return {};
    }

    void run(const std::function<bool()>& stop_requested,
             const std::function<void(std::string_view)>& log) override {
        auto lease = context_.database_pool.acquire();
        if (!lease) {
            log(lease.error().text);
            return;
        }
        coin::NodeClient node(context_.settings.nodes);
        payments::PaymentWorker worker(**lease, node, context_.coin);
        const std::jthread jobs([&] { run_jobs(context_, background_jobs(), log); });
        std::string last_error;
        while (!stop_requested()) {
            const auto progress = worker.step();
            const std::string error = progress ? "" : progress.error().text;
            if (error != last_error) {
                log(error.empty()
                        ? "the payment worker has recovered and is processing payments again"
                        : error);
                last_error = error;
            }
            context_.poll_waiters(**lease, progress && progress->changed);
            context_.wait_for_work(!progress               ? ERROR_PAUSE_MS
                                   : progress->has_pending ? BUSY_PAUSE_MS
                                                           : IDLE_PAUSE_MS);
        }
        context_.stop_jobs();
    }

  private:
    Context context_;
    std::unique_ptr<net::HttpServer> server_;
};

}  // namespace

Result<std::unique_ptr<Server>, std::string> Server::open(const std::string& address,
                                                          const Settings& settings) {
    const size_t colon = address.rfind(':');
    uint16_t port = 0;
    if (colon != std::string::npos) {
        std::from_chars(address.data() + colon + 1, address.data() + address.size(), port);
    }
    const std::string host = address.substr(0, colon);
    if (port == 0) {
        return Err(fmt::format("invalid --listen address {}: expected HOST:PORT", address));
    }
    if (settings.demo && !host.starts_with("127.") && host != "localhost" && host != "::1") {
        return Err(
            fmt::format("--demo lets any visitor log in as any user, so --listen must be a "
                        "loopback address such as 127.0.0.1, not {}",
                        host));
    }
    const auto database = sql::open_database(settings.database);
    if (!database) {
        return Err(database.error());
    }
    const auto ready = payments::prepare_tables(**database);
    auto coin =
        ready ? payments::read_coin(**database) : Outcome<payments::Coin>(Err(ready.error()));
    if (!coin) {
        return Err(coin.error().text);
    }
    Settings with_secret = settings;
    auto secret = payments::init_metadata(**database, payments::SHARED_SECRET_KEY,
                                          payments::new_id() + payments::new_id());
    if (!secret) {
        return Err(std::string(secret.error().text));
    }
    with_secret.shared_secret = *std::move(secret);
    auto out = std::make_unique<HttpWalletServer>(with_secret, *std::move(coin));
    TRY_VOID(out->listen(host, port));
    return std::unique_ptr<Server>(std::move(out));
}

}  // namespace otento::api
