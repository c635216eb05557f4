#include <server/rpc/dispatch/http_gateway.hpp>

#include <common/base/ascii.hpp>
#include <common/jsonrpc/envelope.hpp>
#include <server/rpc/cluster_form.hpp>
#include <server/rpc/dispatch/page.hpp>
#include <server/rpc/dispatch/url.hpp>
#include <server/rpc/errors.hpp>

namespace otento::rpc {
namespace {

using net::HttpRequest;
using net::HttpResponse;

constexpr std::string_view PLAIN_TEXT = "text/plain; charset=utf-8";

HttpResponse text(unsigned status, std::string body, std::string_view type = PLAIN_TEXT) {
    return {.status = status, .content_type = std::string(type), .body = std::move(body)};
}

std::string_view path_of(std::string_view target) {
    return target.substr(0, std::min(target.find('?'), target.size()));
}

/// Parameters such as charset do not matter.
bool is_json(std::string_view content_type) {
    std::string_view type =
        content_type.substr(0, std::min(content_type.find(';'), content_type.size()));
    while (type.ends_with(' ')) {
        type.remove_suffix(1);
    }
    for (const std::string_view accepted :
         {"application/json", "application/json-rpc", "application/jsonrequest"}) {
        if (equal_ignoring_case(type, accepted)) {
            return true;
        }
    }
    return false;
}

}  // namespace

std::vector<std::string> probe_paths() {
    return {"/livez", "/readyz", "/metrics"};
}

std::optional<HttpResponse> websocket_rejection(std::string_view target,
                                                std::string_view path_prefix) {
    if (!path_prefix.empty() && !is_rpc_path(target, path_prefix)) {
        return text(404, "404 page not found\n");
    }
    const auto unit = time_unit_of(target);
    return unit ? std::nullopt : std::optional(text(400, unit.error()));
}

void HttpGateway::handle(HttpRequest request, net::HttpRespond respond) {
    const bool get = request.method == "GET" || request.method == "HEAD";
    if (get) {
        respond(labelled(answer_get(request)));
        return;
    }
    if (request.method != "POST") {
        auto refused = text(405, "method not allowed\n");
        refused.headers.emplace_back("Allow", "GET, HEAD, POST, OPTIONS");
        respond(labelled(std::move(refused)));
        return;
    }
    if (!is_rpc_path(request.target, path_prefix_)) {
        respond(labelled(text(404, "404 page not found\n")));
        return;
    }
    if (!is_json(request.content_type)) {
        respond(labelled(text(415, "invalid content type, only application/json is supported\n")));
        return;
    }
    auto wanted = freshness_of(request);
    if (wanted && backend_.sessions() != nullptr) {
        wanted->linearizable = false;  // The session guarantees include it, at a lower cost.
    }
    if (!wanted) {
        respond(labelled(text(400, wanted.error())));
    } else if (wanted->asked()) {
        dispatch_fresh(*wanted, std::move(request), std::move(respond));
    } else {
        dispatch(*wanted, std::move(request), std::move(respond));
    }
}

void HttpGateway::dispatch(const Freshness& wanted, HttpRequest request, net::HttpRespond respond) {
    const auto unit = time_unit_of(request.target);
    if (!unit) {
        respond(labelled(text(400, unit.error())));
        return;
    }
    Caller caller(request.client, net::credentials_of(request));
    caller.time_unit = *unit;
    caller.accepts_stale = wanted.accepts_stale;
    caller.unavailable = backend_.sessions() != nullptr ? std::make_shared<bool>(false) : nullptr;
    net::MessageRespond send = [this, unavailable = caller.unavailable,
                                respond = std::move(respond)](net::MessageResponse answer) {
        // After status 503, a load balancer can try another node.
        const unsigned status = unavailable && *unavailable ? 503 : 200;
        respond(labelled({.status = status,
                          .body = std::move(answer.text),
                          .rest = std::move(answer.rest),
                          .reservation = std::move(answer.reservation)}));
    };
    dispatcher_.handle(std::move(request.body), std::move(send), std::move(caller));
}

void HttpGateway::dispatch_fresh(const Freshness& wanted, HttpRequest request,
                                 net::HttpRespond respond) {
    struct Waiting {
        HttpRequest request;
        net::HttpRespond respond;
    };
    auto waiting = std::make_shared<Waiting>(std::move(request), std::move(respond));
    await_freshness(backend_, wanted, [this, wanted, waiting](const std::string& problem) {
        if (problem.empty()) {
            dispatch(wanted, std::move(waiting->request), std::move(waiting->respond));
            return;
        }
        // A balancer asks the next node.
        Writer out;
        jsonrpc::write_error(
            out, "null",
            coded_error(error_codes::FRESHNESS_NOT_REACHED, problem, jsonrpc::TIMED_OUT));
        waiting->respond(labelled({.status = 503, .body = out.take()}));
    });
}

HttpResponse HttpGateway::answer_get(const HttpRequest& request) const {
    if (auto part = page_ ? net::serve_page(page_files(), request) : std::nullopt) {
        return *std::move(part);
    }
    const auto path = path_of(request.target);
    if (path == "/livez") {
        return text(200, "ok\n");
    }
    if (path == "/readyz") {
        const Readiness readiness = backend_.readiness();
        Writer out;
        out.begin_object();
        out.key("ready").boolean(readiness.ready);
        out.key("reason").string(readiness.reason);
        if (!readiness.code.empty()) {
            out.key("code").string(readiness.code);
        }
        out.end_object();
        return text(readiness.ready ? 200 : 503, out.take(), "application/json");
    }
    if (path == "/metrics") {
        return text(200, backend_.metrics(), "text/plain; version=0.0.4; charset=utf-8");
    }
    if (path == "/members") {
        Writer out;
        write_cluster_progress(out, backend_.raft_cluster());
        return text(200, out.take(), "application/json");
    }
    return is_rpc_path(path, path_prefix_) ? text(200, "") : text(404, "404 page not found\n");
}

HttpResponse HttpGateway::labelled(HttpResponse response) const {
    response.headers.emplace_back("Otento-Block-Number",
                                  std::to_string(backend_.view()->head_number()));
    std::string role = backend_.raft_role();
    if (role.empty()) {  // No member (any more): what it has may be old for ever.
        response.headers.emplace_back("Otento-Stale", "true");
    }
    response.headers.emplace_back("Otento-Role", std::move(role));
    return response;
}

}  // namespace otento::rpc
