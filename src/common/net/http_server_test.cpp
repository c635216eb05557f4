// The HTTP server over real loopback sockets. Method: raw bytes in, raw bytes out; timings never
// decide, only generous upper bounds.
#include <common/net/http.hpp>
#include <common/net/testing/loopback.hpp>
#include <common/net/testing/tcp_client.hpp>

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <mutex>
#include <thread>

namespace otento::net {
namespace {

using testing::loopback;
using testing::TcpClient;

std::string post(std::string_view body, std::string_view extra = {}) {
    std::string out = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
    out.append(extra).append("Content-Length: ").append(std::to_string(body.size()));
    return out.append("\r\n\r\n").append(body);
}

std::unique_ptr<HttpServer> serve(HttpOptions options, HttpHandler handler) {
    auto server = HttpServer::start(std::move(options), std::move(handler));
    EXPECT_TRUE(server.has_value());
    return std::move(*server);
}

// Answers with the body it got.
void echo_body(HttpRequest request, const HttpRespond& respond) {
    respond({.body = std::move(request.body)});
}

size_t count(std::string_view text, std::string_view part) {
    size_t found = 0;
    for (size_t at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1)) {
        ++found;
    }
    return found;
}

TEST(HttpServer, connection_is_kept_for_further_requests) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    for (int i = 0; i < 3; ++i) {
        client.send(post("hello"));
        const std::string got = client.receive_until("hello");
        EXPECT_TRUE(got.starts_with("HTTP/1.1 200 OK\r\n")) << got;
        EXPECT_NE(got.find("Content-Length: 5\r\n"), std::string::npos);
        EXPECT_NE(got.find("Content-Type: application/json\r\n"), std::string::npos);
    }
}

TEST(HttpServer, handler_sees_method_target_type_and_remote) {
    HttpRequest seen;
    const auto server = serve(loopback(), [&](HttpRequest request, const HttpRespond& respond) {
        seen = std::move(request);
        respond({.status = 405, .headers = {{"X-Height", "7"}, {"X-Bad", "a\r\nb"}}});
    });
    TcpClient client(server->port());
    client.send("DELETE /path?q HTTP/1.1\r\nHost: localhost\r\nContent-Type: a/b\r\n\r\n");
    const std::string got = client.receive_until("\r\n\r\n");
    EXPECT_TRUE(got.starts_with("HTTP/1.1 405 Method Not Allowed\r\n")) << got;
    EXPECT_NE(got.find("X-Height: 7\r\n"), std::string::npos);
    EXPECT_EQ(got.find("X-Bad"), std::string::npos);
    EXPECT_EQ(seen.method, "DELETE");
    EXPECT_EQ(seen.target, "/path?q");
    EXPECT_EQ(seen.content_type, "a/b");
    EXPECT_EQ(seen.remote, "127.0.0.1");
}

TEST(HttpServer, pipelined_answers_keep_the_order_of_requests) {
    std::mutex mutex;
    std::vector<std::pair<std::string, HttpRespond>> held;
    std::atomic<int> arrived = 0;
    const auto server = serve(loopback(), [&](HttpRequest request, HttpRespond respond) {
        const std::lock_guard lock(mutex);
        held.emplace_back(std::move(request.body), std::move(respond));
        ++arrived;
    });
    TcpClient client(server->port());
    client.send(post("one") + post("two") + post("three", "Connection: close\r\n"));
    while (arrived != 3) {
        std::this_thread::yield();
    }
    for (size_t i = 3; i-- > 0;) {
        held[i].second({.body = held[i].first});
    }
    const std::string got = client.receive_all();
    EXPECT_LT(got.find("one"), got.find("two"));
    EXPECT_LT(got.find("two"), got.find("three"));
    EXPECT_EQ(count(got, "HTTP/1.1 200"), 3u);
    EXPECT_EQ(count(got, "Connection: close"), 1u);
}

TEST(HttpServer, long_pipelines_are_answered_completely) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    std::string requests;
    for (int i = 0; i < 1'000; ++i) {
        requests += post("x" + std::to_string(i) + ".");
    }
    std::thread sender([&] {
        client.send(requests);
        client.send(post("end", "Connection: close\r\n"));
    });
    const std::string got = client.receive_all();
    sender.join();
    EXPECT_EQ(count(got, "HTTP/1.1 200"), 1'001u);
    EXPECT_LT(got.find("x998."), got.find("x999."));
}

TEST(HttpServer, large_bodies_pass_both_ways) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    std::string body(5u << 20, 'a');
    body.back() = 'z';
    std::thread sender([&] { client.send(post(body, "Connection: close\r\n")); });
    const std::string got = client.receive_all();
    sender.join();
    ASSERT_GT(got.size(), body.size());
    EXPECT_TRUE(got.ends_with(body));
}

TEST(HttpServer, pipelined_large_answers_wait_for_the_client) {
    const std::string body(512u << 10, 'a');
    const auto server = serve(loopback(), [&](const HttpRequest&, const HttpRespond& respond) {
        respond({.body = body});
    });
    TcpClient client(server->port());
    std::string requests;
    for (int i = 0; i < 39; ++i) {
        requests += post("x");
    }
    client.send(requests + post("x", "Connection: close\r\n"));
    const std::string got = client.receive_all();
    EXPECT_EQ(count(got, "HTTP/1.1 200"), 40u);
    EXPECT_GT(got.size(), 40 * body.size());
}

TEST(HttpServer, body_over_the_limit_is_413_even_while_it_is_sent) {
    HttpOptions options = loopback();
    options.body_bytes_max = 1'000;
    const auto server = serve(options, echo_body);
    TcpClient client(server->port());
    client.send(post(std::string(300'000, 'a')));
    const std::string got = client.receive_all();
    EXPECT_TRUE(got.starts_with("HTTP/1.1 413 Payload Too Large\r\n")) << got;
    EXPECT_NE(got.find("Connection: close\r\n"), std::string::npos);
}

TEST(HttpServer, foreign_host_is_403) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    client.send("POST / HTTP/1.1\r\nHost: evil.example\r\nContent-Length: 0\r\n\r\n");
    const std::string got = client.receive_until("specified");
    EXPECT_TRUE(got.starts_with("HTTP/1.1 403 Forbidden\r\n")) << got;
    EXPECT_TRUE(got.find("\r\n\r\ninvalid host specified: ") != std::string::npos) << got;
}

TEST(HttpServer, open_paths_answer_whatever_the_host) {
    HttpOptions options = loopback();
    options.open_paths = {"/livez"};
    const auto server = serve(
        options, [](const HttpRequest&, const HttpRespond& respond) { respond({.body = "here"}); });
    TcpClient client(server->port());
    for (const char* target : {"/livez", "/livez?verbose", "http://evil.example/livez"}) {
        client.send("GET " + std::string(target) + " HTTP/1.1\r\nHost: balancer.example\r\n\r\n");
        EXPECT_TRUE(client.receive_until("here").starts_with("HTTP/1.1 200 ")) << target;
    }
    for (const char* target : {"/", "/livez/x", "/livezx"}) {
        client.send("GET " + std::string(target) + " HTTP/1.1\r\nHost: balancer.example\r\n\r\n");
        EXPECT_TRUE(client.receive_until("to allow it\n").starts_with("HTTP/1.1 403 ")) << target;
    }
}

// RFC 9112 3.2.2: else a page could pass the check with a header of its choice.
TEST(HttpServer, host_of_a_url_counts_and_not_the_header) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    client.send("GET http://evil.example/ HTTP/1.1\r\nHost: localhost\r\n\r\n");
    EXPECT_TRUE(client.receive_until("to allow it\n").starts_with("HTTP/1.1 403 "));
    client.send("GET http://localhost/ HTTP/1.1\r\nHost: evil.example\r\n\r\n");
    EXPECT_TRUE(client.receive_until("\r\n\r\n").starts_with("HTTP/1.1 200 "));
}

TEST(HttpServer, origins_that_are_not_listed_are_served_without_cors_headers) {
    HttpOptions options = loopback();
    options.cors_origins = {"http://app.example"};
    const auto server = serve(options, echo_body);
    TcpClient client(server->port());
    client.send(post("mine", "Origin: http://app.example\r\n"));
    const std::string listed = client.receive_until("mine");
    EXPECT_TRUE(listed.starts_with("HTTP/1.1 200 ")) << listed;
    EXPECT_NE(listed.find("Access-Control-Allow-Origin: http://app.example\r\n"),
              std::string::npos);
    EXPECT_NE(listed.find("Vary: Origin\r\n"), std::string::npos);
    client.send(post("other", "Origin: http://other.example\r\n"));
    const std::string other = client.receive_until("other");
    EXPECT_TRUE(other.starts_with("HTTP/1.1 200 ")) << other;
    EXPECT_EQ(other.find("Access-Control"), std::string::npos);
    EXPECT_NE(other.find("Vary: Origin\r\n"), std::string::npos);
}

TEST(HttpServer, preflight_is_answered_without_the_handler) {
    HttpOptions options = loopback();
    options.cors_origins = {"http://a"};
    const auto server = serve(options, [](const HttpRequest&, const HttpRespond&) { FAIL(); });
    TcpClient client(server->port());
    const auto preflight = [&](const std::string& origin) {
        client.send("OPTIONS / HTTP/1.1\r\nHost: localhost\r\nOrigin: " + origin +
                    "\r\nAccess-Control-Request-Method: POST\r\n"
                    "Access-Control-Request-Headers: content-type\r\n\r\n");
        return client.receive_until("\r\n\r\n");
    };
    const std::string listed = preflight("http://a");
    EXPECT_TRUE(listed.starts_with("HTTP/1.1 204 No Content\r\n")) << listed;
    EXPECT_NE(listed.find("Access-Control-Allow-Origin: http://a\r\n"), std::string::npos);
    EXPECT_NE(listed.find("Access-Control-Allow-Methods: GET, POST\r\n"), std::string::npos);
    EXPECT_NE(listed.find("Access-Control-Allow-Headers: content-type\r\n"), std::string::npos);
    const std::string other = preflight("http://b");
    EXPECT_TRUE(other.starts_with("HTTP/1.1 204 No Content\r\n")) << other;
    EXPECT_EQ(other.find("Access-Control"), std::string::npos);
}

TEST(HttpServer, options_of_the_server_itself_say_what_it_takes) {
    const auto server = serve(loopback(), [](const HttpRequest&, const HttpRespond&) { FAIL(); });
    TcpClient client(server->port());
    client.send("OPTIONS * HTTP/1.1\r\nHost: localhost\r\n\r\n");
    const std::string got = client.receive_until("\r\n\r\n");
    EXPECT_TRUE(got.starts_with("HTTP/1.1 204 No Content\r\n")) << got;
    EXPECT_NE(got.find("Allow: GET, HEAD, POST, OPTIONS\r\n"), std::string::npos);
}

// A second request hidden in a body that two readers measure differently.
TEST(HttpServer, bodies_without_a_certain_end_are_refused_and_nothing_behind_them_is_read) {
    std::atomic<int> handled = 0;
    const auto server = serve(loopback(), [&](const HttpRequest&, const HttpRespond& respond) {
        ++handled;
        respond({.body = "served"});
    });
    const std::string hidden = "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
    for (const char* lines : {"Transfer-Encoding: gzip\r\n", "Transfer-Encoding: chunked, gzip\r\n",
                              "Content-Length: 0\r\nContent-Length: 5\r\n",
                              "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n",
                              "Transfer-Encoding:\r\n chunked\r\n", "Content-Length : 5\r\n"}) {
        TcpClient client(server->port());
        client.send("POST / HTTP/1.1\r\nHost: localhost\r\n" + std::string(lines) + "\r\n" +
                    hidden);
        const std::string got = client.receive_all();
        EXPECT_TRUE(got.starts_with("HTTP/1.1 400 Bad Request\r\n")) << lines << got;
        EXPECT_NE(got.find("Connection: close\r\n"), std::string::npos) << lines;
        EXPECT_EQ(count(got, "HTTP/1.1 "), 1u) << lines;
    }
    EXPECT_EQ(handled, 0);
}

TEST(HttpServer, clients_of_http_1_0_are_answered_and_left) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    client.send("POST / HTTP/1.0\r\nContent-Length: 3\r\n\r\nold");
    EXPECT_TRUE(client.receive_all().ends_with("old"));
}

TEST(HttpServer, expect_continue_is_answered_before_the_body) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    client.send(
        "POST / HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\n");
    EXPECT_EQ(client.receive_until("\r\n\r\n"), "HTTP/1.1 100 Continue\r\n\r\n");
    client.send("ab");
    EXPECT_TRUE(client.receive_until("ab").starts_with("HTTP/1.1 200 OK"));
}

TEST(HttpServer, head_is_answered_without_a_body) {
    const auto server = serve(loopback(), [](const HttpRequest&, const HttpRespond& respond) {
        respond({.body = "secret"});
    });
    TcpClient client(server->port());
    client.send("HEAD / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
    const std::string got = client.receive_all();
    EXPECT_NE(got.find("Content-Length: 6\r\n"), std::string::npos);
    EXPECT_TRUE(got.ends_with("\r\n\r\n")) << got;
}

TEST(HttpServer, half_closed_client_still_gets_its_answer) {
    const auto server = serve(loopback(), echo_body);
    TcpClient client(server->port());
    client.send(post("last"));
    client.shutdown_send();
    EXPECT_TRUE(client.receive_all().ends_with("last"));
}

TEST(HttpServer, dropped_or_throwing_request_is_500_and_the_server_goes_on) {
    const auto server =
        serve(loopback(), [](const HttpRequest& request, const HttpRespond& respond) {
            if (request.body == "throw") {
                throw std::runtime_error("handler");
            }
            if (request.body != "drop") {
                respond({.body = "ok"});
            }
        });
    TcpClient client(server->port());
    for (const auto* body : {"throw", "drop"}) {
        client.send(post(body));
        EXPECT_TRUE(client.receive_until("error\n").starts_with("HTTP/1.1 500 ")) << body;
    }
    client.send(post("x"));
    EXPECT_TRUE(client.receive_until("ok").ends_with("ok"));
}

TEST(HttpServer, hostile_bytes_cost_only_their_connection) {
    const auto server = serve(loopback(), echo_body);
    TcpClient good(server->port());
    for (const std::string& bytes :
         {std::string("\x16\x03\x01\x02\x00\x01", 6), std::string("\0\0\0\0", 4),
          std::string(100'000, 'A'), std::string("GET / HTTP/9.9\r\n\r\n"),
          std::string("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\n")}) {
        TcpClient client(server->port());
        client.send(bytes);
        client.shutdown_send();
        EXPECT_TRUE(client.closed_by_server());
    }
    good.send(post("fine"));
    EXPECT_TRUE(good.receive_until("fine").ends_with("fine"));
}

TEST(HttpServer, slow_requests_and_idle_connections_are_closed) {
    HttpOptions options = loopback();
    options.read_timeout_ms = 100;
    options.idle_timeout_ms = 100;
    const auto server = serve(options, echo_body);
    TcpClient idle(server->port());
    TcpClient slow(server->port());
    slow.send("POST / HTTP/1.1\r\nHost: loc");
    EXPECT_TRUE(idle.closed_by_server());
    EXPECT_TRUE(slow.closed_by_server());
}

TEST(HttpServer, client_that_does_not_read_is_closed) {
    HttpOptions options = loopback();
    options.write_timeout_ms = 100;
    options.connections_max = 1;
    const std::string body(64u << 20, 'a');
    const auto server = serve(options, [&](const HttpRequest& request, const HttpRespond& respond) {
        respond({.body = request.body == "big" ? body : request.body});
    });
    TcpClient stuck(server->port());
    stuck.send(post("big"));
    // There is room for another one only when the stuck one is gone.
    bool served = false;
    while (!served) {
        TcpClient next(server->port());
        next.send(post("in"));
        served = next.receive_until("in").ends_with("in");
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    }
    EXPECT_LT(stuck.receive_all().size(), body.size());
}

TEST(HttpServer, connections_over_the_limit_are_closed_and_room_is_made_by_leaving) {
    HttpOptions options = loopback();
    options.connections_max = 2;
    const auto server = serve(options, echo_body);
    auto first = std::make_unique<TcpClient>(server->port());
    TcpClient second(server->port());
    for (TcpClient* client : {first.get(), &second}) {
        client->send(post("in"));
        EXPECT_TRUE(client->receive_until("in").ends_with("in"));
    }
    EXPECT_TRUE(TcpClient(server->port()).closed_by_server());
    first.reset();
    bool served = false;
    for (int i = 0; i < 100'000 && !served; ++i) {
        TcpClient third(server->port());
        third.send(post("in"));
        served = third.receive_until("in").ends_with("in");
    }
    EXPECT_TRUE(served);
}

TEST(HttpServer, taken_port_is_an_error_in_words) {
    const auto server = serve(loopback(), echo_body);
    HttpOptions options = loopback();
    options.port = server->port();
    const auto second = HttpServer::start(options, echo_body);
    ASSERT_FALSE(second.has_value());
    EXPECT_EQ(second.error(), ListenError::address_in_use);
    EXPECT_EQ(to_string(second.error()), "address already in use");
}

TEST(HttpServer, localhost_is_where_127_0_0_1_reaches_it) {
    HttpOptions options = loopback();
    options.host = "localhost";
    const auto server = serve(options, echo_body);
    TcpClient client(server->port());
    client.send(post("four"));
    EXPECT_TRUE(client.receive_until("four").ends_with("four"));
    if (!testing::has_ipv6_loopback()) {
        GTEST_SKIP() << "this machine has no ::1";
    }
    TcpClient six(server->port(), testing::IPV6);
    six.send(post("six"));
    EXPECT_TRUE(six.receive_until("six").ends_with("six"));
}

TEST(HttpServer, foreign_address_is_an_error) {
    HttpOptions options = loopback();
    options.host = "203.0.113.1";  // TEST-NET-3
    const auto server = HttpServer::start(options, echo_body);
    ASSERT_FALSE(server.has_value());
    EXPECT_EQ(server.error(), ListenError::bad_address);
}

TEST(HttpServer, stop_lets_answers_in_flight_finish) {
    std::atomic<bool> asked = false;
    HttpRespond held;
    const auto server = serve(loopback(), [&](const HttpRequest&, HttpRespond respond) {
        held = std::move(respond);
        asked = true;
    });
    TcpClient client(server->port());
    TcpClient idle(server->port());
    client.send(post("x"));
    while (!asked) {
        std::this_thread::yield();
    }
    std::thread stopper([&] { server->stop(120'000); });
    EXPECT_TRUE(idle.closed_by_server());
    held({.body = "bye"});
    const std::string got = client.receive_until("bye");
    EXPECT_TRUE(got.ends_with("bye"));
    EXPECT_NE(got.find("Connection: close"), std::string::npos);
    EXPECT_TRUE(client.closed_by_server());
    {
        const TcpClient leave = std::move(client);
    }
    stopper.join();
    EXPECT_FALSE(TcpClient(server->port()).connected());
}

TEST(HttpServer, stop_without_grace_drops_what_is_in_flight_and_late_answers_are_harmless) {
    std::atomic<bool> asked = false;
    HttpRespond held;
    auto server = serve(loopback(), [&](const HttpRequest&, HttpRespond respond) {
        held = std::move(respond);
        asked = true;
    });
    TcpClient client(server->port());
    client.send(post("x"));
    while (!asked) {
        std::this_thread::yield();
    }
    server->stop(0);
    EXPECT_TRUE(client.closed_by_server());
    server.reset();
    held({.body = "late"});
}

TEST(HttpServer, stop_closes_connections_that_no_thread_has_taken_yet) {
    HttpOptions options = loopback();
    options.threads = 2;
    std::atomic<bool> asked = false;
    std::atomic<bool> go_on = false;
    HttpRespond owed;
    const auto server = serve(options, [&](const HttpRequest& request, HttpRespond respond) {
        if (request.body != "hold") {
            respond({.body = request.body});
            return;
        }
        owed = std::move(respond);
        asked = true;
        go_on.wait(false);
    });
    // Connections go to the thread with the fewest: the second and the fourth to the second one.
    const TcpClient first(server->port());
    TcpClient holds(server->port());
    holds.send(post("hold"));
    while (!asked) {
        std::this_thread::yield();
    }
    const TcpClient third(server->port());
    TcpClient waits(server->port());
    TcpClient last(server->port());
    last.send(post("taken"));
    EXPECT_TRUE(last.receive_until("taken").ends_with("taken"));
    std::thread stopper([&] { server->stop(0); });
    EXPECT_TRUE(last.closed_by_server());
    std::this_thread::sleep_for(std::chrono::milliseconds(50));  // Until the second is told, too.
    go_on = true;
    go_on.notify_all();
    stopper.join();
    EXPECT_TRUE(waits.closed_by_server());
}

TEST(HttpServer, many_clients_and_foreign_threads_get_every_answer) {
    HttpOptions options = loopback();
    options.threads = 2;
    const auto server = serve(options, [](HttpRequest request, HttpRespond respond) {
        std::thread([request = std::move(request), respond = std::move(respond)] {
            respond({.body = request.body});
        }).detach();
    });
    std::atomic<int> right = 0;
    std::vector<std::thread> clients;
    for (int c = 0; c < 8; ++c) {
        clients.emplace_back([&, c] {
            TcpClient client(server->port());
            for (int i = 0; i < 50; ++i) {
                const std::string body = "<" + std::to_string(c * 1000 + i) + ">";
                client.send(post(body));
                right += client.receive_until(">").ends_with(body) ? 1 : 0;
            }
        });
    }
    for (auto& client : clients) {
        client.join();
    }
    EXPECT_EQ(right, 400);
}

TEST(HttpServer, serves_who_is_authorized_and_probes) {
    HttpOptions options = loopback();
    options.open_paths = {"/livez"};
    options.refusal = [](std::string_view authorization) {
        return authorization == "Bearer good" ? std::string() : std::string("no token");
    };
    const auto server = serve(std::move(options), echo_body);
    const auto ask = [&](const std::string& request) {
        TcpClient client(server->port());
        client.send(request);
        return client.receive_until("\r\n\r\n");
    };
    const std::string refused = ask(post("x"));
    EXPECT_TRUE(refused.starts_with("HTTP/1.1 401 Unauthorized\r\n")) << refused;
    EXPECT_NE(refused.find("WWW-Authenticate: Bearer\r\n"), std::string::npos) << refused;
    EXPECT_TRUE(ask(post("x", "Authorization: Bearer good\r\n")).starts_with("HTTP/1.1 200 "));
    EXPECT_TRUE(ask("GET /livez HTTP/1.1\r\nHost: a\r\n\r\n").starts_with("HTTP/1.1 200 "));
    EXPECT_TRUE(ask("OPTIONS / HTTP/1.1\r\nHost: localhost\r\n\r\n").starts_with("HTTP/1.1 401 "));
}

}  // namespace
}  // namespace otento::net
