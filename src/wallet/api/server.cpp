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

using payments::Outcome;
using payments::Refusal;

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

Refusal unknown_field(std::string_view name) {
    return {Refusal::Kind::wrong, fmt::format("there is no field {} here", name)};
}

Outcome<void> read_query(const Route& route, Call& call) {
    std::string_view rest = call.request.target;
    rest.remove_prefix(std::min(rest.size(), path_in(rest).size() + 1));
    while (!rest.empty()) {
        const std::string_view pair = rest.substr(0, rest.find('&'));
        rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
        const size_t equals = std::min(pair.find('='), pair.size());
        const std::string name = unescaped(pair.substr(0, equals));
        if (field_of(route, name) == nullptr) {
            return Err(unknown_field(name));
        }
        call.values[name] = unescaped(pair.substr(std::min(pair.size(), equals + 1)));
    }
    return {};
}

void read_form(const Route& route, Call& call) {
    const std::string pairs = "?" + call.request.body;
    for (const Field& field : route.fields) {
        if (std::string value = query_value(pairs, field.name); !value.empty()) {
            call.values[std::string(field.name)] = std::move(value);
        }
    }
}

Outcome<void> read_body(const Route& route, Call& call) {
    if (route.takes_form) {
        read_form(route, call);
        return {};
    }
    const auto document =
        jsonrpc::parse(call.request.body.empty() ? "{}" : std::string(call.request.body));
    if (!call.request.content_type.starts_with("application/json") || !document ||
        !document->root().is_object()) {
        return Err(Refusal(Refusal::Kind::wrong, "want a JSON object, as application/json"));
    }
    const jsonrpc::Value root = document->root();
    for (auto member = root.begin(); member != root.end(); ++member) {
        const Field* field = field_of(route, member.key());
        if (field == nullptr) {
            return Err(unknown_field(member.key()));
        }
        if (field->is_list != (*member).is_array() || (*member).is_object()) {
            return Err(Refusal(
                Refusal::Kind::wrong,
                fmt::format("{} must be {}", field->name, field->is_list ? "a list" : "a text")));
        }
        for (const jsonrpc::Value one : *member) {
            call.list.emplace_back(one.text());
        }
        call.values[std::string(member.key())] = (*member).text();
    }
    return {};
}

Given serve(const Route& route, const net::HttpRequest& request, Desk& desk,
            const net::HttpRespond& respond) {
    TRY(const auto lease, desk.databases.take());
    TRY(const auto session, session_of(desk, *lease, request));
    Call call{.request = request,
              .desk = desk,
              .database = *lease,
              .session = session,
              .respond = respond};
    TRY_VOID(check_access(route, call));
    TRY_VOID(route.method == "GET" ? read_query(route, call) : read_body(route, call));
    for (const Field& field : route.fields) {
        if (field.needed && !call.values.contains(field.name)) {
            return Err(Refusal(Refusal::Kind::wrong, fmt::format("{} is missing", field.name)));
        }
    }
    return route.run(call);
}

class Server final : public Portal {
  public:
    Server(const Settings& settings, payments::Coin coin) : desk_(settings, std::move(coin)) {}
    ~Server() override {
        if (server_) {
            server_->stop(GRACE_MS);
        }
    }

    Result<void, std::string> listen(const std::string& host, uint16_t port) {
        auto started =
            net::HttpServer::start({.host = host,
                                    .port = port,
                                    .threads = 4,
                                    .virtual_hosts = {desk_.settings.demo ? "localhost" : "*"}},
                                   [this](net::HttpRequest request, net::HttpRespond respond) {
                                       answer(request, respond);
                                   });
        if (!started) {
            return Err(fmt::format("{}:{} cannot be served: {}", host, port,
                                   net::to_string(started.error())));
        }
        server_ = *std::move(started);
        return {};
    }

    void run(const std::function<bool()>& stop_wanted,
             const std::function<void(std::string_view)>& tell) override {
        auto lease = desk_.databases.take();
        if (!lease) {
            tell(lease.error().text);
            return;
        }
        coin::Ledger ledger(desk_.settings.nodes);
        payments::Clerk clerk(**lease, ledger, desk_.coin);
        std::string told;
        while (!stop_wanted()) {
            const auto work = clerk.step();
            const std::string trouble = work ? "" : work.error().text;
            if (trouble != told) {
                tell(trouble.empty() ? "the ledger answers again" : trouble);
                told = trouble;
            }
            desk_.turn(**lease, work && work->changed);
            desk_.rest(!work ? TROUBLE_PAUSE_MS : work->waits ? BUSY_PAUSE_MS : IDLE_PAUSE_MS);
        }
    }

  private:
    void answer(const net::HttpRequest& request, const net::HttpRespond& respond) {
        const std::string_view path = path_in(request.target);
        if (path == "/openapi.json" || path == "/coin.json") {
            respond(
                json(path == "/coin.json" ? std::string(coin::abi_json()) : openapi_document()));
            return;
        }
        if (auto response = answer_log_in(desk_, request)) {
            respond(*std::move(response));
            return;
        }
        const auto same_path = [&](const Route& one) { return one.path == path; };
        const auto all = routes();
        const auto route = std::ranges::find_if(
            all, [&](const Route& one) { return same_path(one) && one.method == request.method; });
        if (route != all.end()) {
            auto given = serve(*route, request, desk_, respond);
            if (!given) {
                respond(refused(given.error()));
            } else if (*given) {
                respond(**std::move(given));
            }
            return;
        }
        if (auto file = net::serve_page(page_files(), request); file && request.method == "GET") {
            respond(*std::move(file));
            return;
        }
        const bool known = std::ranges::any_of(all, same_path);
        net::HttpResponse out =
            refused({Refusal::Kind::absent, known ? fmt::format("{} takes another method", path)
                                                  : fmt::format("there is nothing at {}", path)});
        out.status = known ? 405 : 404;
        respond(std::move(out));
    }

    Desk desk_;
    std::unique_ptr<net::HttpServer> server_;
};

}  // namespace

Result<std::unique_ptr<Portal>, std::string> Portal::open(const std::string& address,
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
        payments::keep_mark(**database, "secret", payments::new_id() + payments::new_id());
    if (!secret) {
        return Err(std::string(secret.error().text));
    }
    complete.secret = *std::move(secret);
    auto out = std::make_unique<Server>(complete, *std::move(coin));
    TRY_VOID(out->listen(host, port));
    return std::unique_ptr<Portal>(std::move(out));
}

}  // namespace otento::api
