#include <wallet/api/server.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/net/page.hpp>
#include <wallet/api/openapi.hpp>
#include <wallet/api/routes.hpp>
#include <wallet/coin/artifact.hpp>
#include <wallet/payments/worker.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::api {

[[nodiscard]] std::span<const net::PageFile> page_files() noexcept;  // Made of web/wallet.

namespace {

using payments::Error;
using payments::Outcome;

constexpr uint32_t GRACE_MS = 1'000;
constexpr uint32_t BUSY_PAUSE_MS = 4;
constexpr uint32_t IDLE_PAUSE_MS = 250;
constexpr uint32_t TROUBLE_PAUSE_MS = 500;

std::string_view path_in(std::string_view target) {
    return target.substr(0, target.find('?'));
}

const Field* field_of(const Route& route, std::string_view name) {
    const auto found = std::ranges::find(route.fields, name, &Field::name);
    return found == route.fields.end() ? nullptr : &*found;
}

Error unknown_field(std::string_view name) {
    return {Error::Kind::wrong, fmt::format("there is no field {} here", name)};
}

Outcome<void> read_query(const Route& route, Request& request) {
    std::string_view wait_for_work = request.http.target;
    wait_for_work.remove_prefix(std::min(wait_for_work.size(), path_in(wait_for_work).size() + 1));
    while (!wait_for_work.empty()) {
        const std::string_view pair = wait_for_work.substr(0, wait_for_work.find('&'));
        wait_for_work.remove_prefix(std::min(wait_for_work.size(), pair.size() + 1));
        const size_t equals = std::min(pair.find('='), pair.size());
        const std::string name = url_decode(pair.substr(0, equals));
        if (field_of(route, name) == nullptr) {
            return Err(unknown_field(name));
        }
        request.values[name] = url_decode(pair.substr(std::min(pair.size(), equals + 1)));
    }
    return {};
}

void read_form(const Route& route, Request& request) {
    const std::string pairs = "?" + request.http.body;
    for (const Field& field : route.fields) {
        if (std::string value = query_value(pairs, field.name); !value.empty()) {
            request.values[std::string(field.name)] = std::move(value);
        }
    }
}

Outcome<void> read_body(const Route& route, Request& request) {
    if (route.accepts_form) {
        read_form(route, request);
        return {};
    }
    const auto document =
        jsonrpc::parse(request.http.body.empty() ? "{}" : std::string(request.http.body));
    if (!request.http.content_type.starts_with("application/json") || !document ||
        !document->root().is_object()) {
        return Err(Error(Error::Kind::wrong, "want a JSON object, as application/json"));
    }
    const jsonrpc::Value root = document->root();
    for (auto member = root.begin(); member != root.end(); ++member) {
        const Field* field = field_of(route, member.key());
        if (field == nullptr) {
            return Err(unknown_field(member.key()));
        }
        if (field->is_list != (*member).is_array() || (*member).is_object()) {
            return Err(Error(
                Error::Kind::wrong,
                fmt::format("{} must be {}", field->name, field->is_list ? "a list" : "a text")));
        }
        for (const jsonrpc::Value one : *member) {
            request.list.emplace_back(one.text());
        }
        request.values[std::string(member.key())] = (*member).text();
    }
    return {};
}

HandlerResult serve(const Route& route, const net::HttpRequest& http, Context& context,
                    const net::HttpRespond& respond) {
    TRY(const auto lease, context.database_pool.acquire());
    TRY(const auto session, authenticate(context, *lease, http));
    Request request{.http = http,
                    .context = context,
                    .database = *lease,
                    .session = session,
                    .respond = respond};
    TRY_VOID(authorize(route, request));
    TRY_VOID(route.method == "GET" ? read_query(route, request) : read_body(route, request));
    for (const Field& field : route.fields) {
        if (field.required && !request.values.contains(field.name)) {
            return Err(Error(Error::Kind::wrong, fmt::format("{} is missing", field.name)));
        }
    }
    return route.handler(request);
}

class HttpWalletServer final : public Server {
  public:
    HttpWalletServer(const Settings& settings, payments::Coin coin)
        : desk_(settings, std::move(coin)) {}
    ~HttpWalletServer() override {
        if (server_) {
            server_->stop(GRACE_MS);
        }
    }

    Result<void, std::string> listen(const std::string& host, uint16_t port) {
        auto started = net::HttpServer::start(
            {.host = host,
             .port = port,
             .threads = 4,
             .virtual_hosts = {desk_.settings.demo ? "localhost" : "*"}},
            [this](net::HttpRequest http, net::HttpRespond respond) { answer(http, respond); });
        if (!started) {
            return Err(fmt::format("{}:{} cannot be served: {}", host, port,
                                   net::to_string(started.error())));
        }
        server_ = *std::move(started);
        return {};
    }

    void run(const std::function<bool()>& stop_wanted,
                 const std::function<void(std::string_view)>& log) override {
        auto lease = desk_.database_pool.acquire();
        if (!lease) {
            log(lease.error().text);
            return;
        }
        coin::NodeClient node(desk_.settings.nodes);
        payments::PaymentWorker worker(**lease, node, desk_.coin);
        std::string last_error;
        while (!stop_wanted()) {
            const auto work = worker.step();
            const std::string error = work ? "" : work.error().text;
            if (error != last_error) {
                log(error.empty() ? "the ledger answers again" : error);
                last_error = error;
            }
            desk_.poll_waiters(**lease, work && work->changed);
            desk_.wait_for_work(!work               ? TROUBLE_PAUSE_MS
                                : work->has_pending ? BUSY_PAUSE_MS
                                                    : IDLE_PAUSE_MS);
        }
    }

  private:
    void answer(const net::HttpRequest& http, const net::HttpRespond& respond) {
        const std::string_view path = path_in(http.target);
        if (path == "/openapi.json" || path == "/coin.json") {
            respond(
                json(path == "/coin.json" ? std::string(coin::abi_json()) : openapi_document()));
            return;
        }
        if (auto response = handle_login_route(desk_, http)) {
            respond(*std::move(response));
            return;
        }
        const auto same_path = [&](const Route& one) { return one.path == path; };
        const auto all = routes();
        const auto route = std::ranges::find_if(
            all, [&](const Route& one) { return same_path(one) && one.method == http.method; });
        if (route != all.end()) {
            auto result = serve(*route, http, desk_, respond);
            if (!result) {
                respond(error_response(result.error()));
            } else if (*result) {
                respond(**std::move(result));
            }
            return;
        }
        if (auto file = net::serve_page(page_files(), http); file && http.method == "GET") {
            respond(*std::move(file));
            return;
        }
        const bool known = std::ranges::any_of(all, same_path);
        net::HttpResponse out = error_response(
            {Error::Kind::absent, known ? fmt::format("{} takes another method", path)
                                        : fmt::format("there is nothing at {}", path)});
        out.status = known ? 405 : 404;
        respond(std::move(out));
    }

    Context desk_;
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
        return Err(fmt::format("{} is no HOST:PORT", address));
    }
    if (settings.demo && !host.starts_with("127.") && host != "localhost" && host != "::1") {
        return Err(
            fmt::format("with a demo log-in everybody is anybody: it listens on 127.0.0.1 "
                        "only, not on {}",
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
    Settings complete = settings;
    auto secret =
        payments::init_metadata(**database, "secret", payments::new_id() + payments::new_id());
    if (!secret) {
        return Err(std::string(secret.error().text));
    }
    complete.secret = *std::move(secret);
    auto out = std::make_unique<HttpWalletServer>(complete, *std::move(coin));
    TRY_VOID(out->listen(host, port));
    return std::unique_ptr<Server>(std::move(out));
}

}  // namespace otento::api
