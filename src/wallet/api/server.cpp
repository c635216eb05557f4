#include <wallet/api/server.hpp>

#include <common/base/file_limit.hpp>
#include <wallet/api/dispatch.hpp>
#include <wallet/api/errors.hpp>
#include <wallet/api/payment_engine.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/store/schema.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::api {

namespace {

/// How long requests in progress may take to finish at shutdown.
constexpr uint32_t GRACE_MS = 1'000;
constexpr size_t CONNECTIONS_MAX = 32'768;
/// The file descriptors that are kept for the database, the nodes and the signer.
constexpr size_t OTHER_FILES_MAX = 128;

/// Returns how many connections the limit on open files allows.
size_t connections_allowed() {
    return std::clamp<size_t>(file_limit().value_or(1'024), 2 * OTHER_FILES_MAX,
                              CONNECTIONS_MAX + OTHER_FILES_MAX) -
           OTHER_FILES_MAX;
}

class HttpWalletServer final : public Server {
  public:
    HttpWalletServer(const Settings& settings, store::Coin coin)
        : context_(settings, std::move(coin)) {}
    ~HttpWalletServer() override {
        if (server_) {
            server_->stop(GRACE_MS);
        }
        context_.access.stop();
    }

    Result<void, std::string> listen(const std::string& host, uint16_t port) {
        // A wallet that has responded to a request must not exit for lack of these connections.
        auto opened = EngineConnections::open(context_.database_pool);
        if (!opened) {
            return Err(opened.error().text.english());
        }
        engine_connections_.emplace(*std::move(opened));
        const size_t connections = connections_allowed();
        // A quarter of the connections remains for requests, however many pages are open.
        context_.live.set_capacity(connections / 4 * 3);
        context_.intake.use_queue();
        auto started =
            net::HttpServer::start({.host = host,
                                    .port = port,
                                    .threads = 4,
                                    .body_bytes_max = size_t{12} << 20,  // 8 MiB in base64.
                                    .connections_max = connections,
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
        run_payment_engine(context_, *engine_connections_, stop_requested, log);
    }

  private:
    Context context_;
    std::optional<EngineConnections> engine_connections_;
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
    const auto ready = users::prepare_tables(**database);
    auto coin = ready ? store::read_coin(**database) : Outcome<store::Coin>(Err(ready.error()));
    if (!coin) {
        return Err(coin.error().text.english());
    }
    Settings with_secret = settings;
    auto secret = store::init_metadata(**database, store::SHARED_SECRET_KEY,
                                       store::new_id() + store::new_id());
    if (!secret) {
        return Err(secret.error().text.english());
    }
    with_secret.shared_secret = *std::move(secret);
    if (std::string& mode = with_secret.access.colleague_addresses; mode.empty()) {
        mode = store::read_metadata(**database, store::COLLEAGUE_ADDRESSES_KEY).value_or("");
    }
    // A separate signer may start later than the wallet.
    if (const auto checked = users::check_master_key(**database, *settings.signer);
        !checked && checked.error().code != SIGNER_UNAVAILABLE) {
        return Err(checked.error().text.english());
    }
    auto out = std::make_unique<HttpWalletServer>(with_secret, *std::move(coin));
    TRY_VOID(out->listen(host, port));
    return std::unique_ptr<Server>(std::move(out));
}

}  // namespace otento::api
