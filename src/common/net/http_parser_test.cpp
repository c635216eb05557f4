#include <common/net/http_parser.hpp>

#include <gtest/gtest.h>

namespace otento::net {
namespace {

const std::string POST =
    "POST /x?y=1 HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: "
    "4\r\n\r\nbody";

TEST(HttpParser, reads_a_request_in_one_piece) {
    HttpParser parser(100);
    const auto fed = parser.feed(POST + "GET");
    EXPECT_TRUE(fed.complete);
    EXPECT_EQ(fed.consumed, POST.size());
    const ParsedRequest got = parser.take();
    EXPECT_EQ(got.request.method, "POST");
    EXPECT_EQ(got.request.target, "/x?y=1");
    EXPECT_EQ(got.request.content_type, "application/json");
    EXPECT_EQ(got.request.body, "body");
    EXPECT_EQ(got.host, "localhost");
    EXPECT_TRUE(got.keep_alive);
    EXPECT_FALSE(parser.in_request());
}

TEST(HttpParser, reads_a_request_byte_by_byte) {
    HttpParser parser(100);
    std::string pending;
    bool complete = false;
    for (const char c : "\r\n" + POST) {
        ASSERT_FALSE(complete);
        pending.push_back(c);
        const auto fed = parser.feed(pending);
        ASSERT_EQ(fed.error_status, 0u);
        pending.erase(0, fed.consumed);
        complete = fed.complete;
    }
    EXPECT_TRUE(complete);
    EXPECT_EQ(parser.take().request.body, "body");
}

TEST(HttpParser, hands_on_headers_of_our_own) {
    HttpParser parser(100);
    const auto fed = parser.feed(
        "GET / HTTP/1.1\r\nHost: a\r\nX-Min-Block: 1\r\nOTENTO-Min-Block: 7\r\nOtento-: "
        "x\r\n\r\n");
    ASSERT_TRUE(fed.complete);
    using Headers = std::vector<std::pair<std::string, std::string>>;
    EXPECT_EQ(parser.take().request.own_headers, (Headers{{"min-block", "7"}}));
}

TEST(HttpParser, reads_chunked_bodies) {
    HttpParser parser(100);
    const auto fed = parser.feed(
        "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: "
        "chunked\r\n\r\n3\r\nabc\r\n2\r\nde\r\n0\r\n\r\n");
    ASSERT_TRUE(fed.complete);
    EXPECT_EQ(parser.take().request.body, "abcde");
}

TEST(HttpParser, reads_chunked_bodies_whatever_the_pieces) {
    const std::string head = "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
    const std::pair<std::string, std::string> bodies[] = {
        {"0\r\n\r\n", ""}, {"4\r\nbody\r\n0\r\n\r\n", "body"}, {"0\r\nTrailer: x\r\n\r\n", ""}};
    for (const auto& [wire, body] : bodies) {
        const std::string whole = head + wire;
        for (size_t first = 1; first < whole.size(); ++first) {
            for (size_t piece = 1; piece <= 6; ++piece) {
                HttpParser parser(100);
                std::string pending = whole.substr(0, first);
                size_t at = first;
                auto fed = parser.feed(pending);
                while (!fed.complete && at < whole.size()) {
                    ASSERT_EQ(fed.error_status, 0u);
                    pending.erase(0, fed.consumed);
                    pending += whole.substr(at, piece);
                    at += piece;
                    fed = parser.feed(pending);
                }
                ASSERT_TRUE(fed.complete) << first << " " << piece;
                ASSERT_EQ(parser.take().request.body, body);
            }
        }
    }
}

TEST(HttpParser, http_1_0_closes_unless_asked) {
    HttpParser parser(100);
    ASSERT_TRUE(parser.feed("GET / HTTP/1.0\r\n\r\n").complete);
    const auto first = parser.take();
    EXPECT_FALSE(first.keep_alive);
    EXPECT_TRUE(first.http_1_0);
    ASSERT_TRUE(parser.feed("GET / HTTP/1.0\r\nConnection: keep-alive\r\n\r\n").complete);
    EXPECT_TRUE(parser.take().keep_alive);
}

TEST(HttpParser, announced_body_over_the_limit_is_413_at_once) {
    HttpParser parser(100);
    EXPECT_EQ(parser.feed("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 101\r\n\r\n").error_status,
              413u);
}

TEST(HttpParser, chunked_body_over_the_limit_is_413) {
    HttpParser parser(4);
    EXPECT_EQ(parser
                  .feed("POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: "
                        "chunked\r\n\r\n5\r\nabcde\r\n0\r\n\r\n")
                  .error_status,
              413u);
}

TEST(HttpParser, endless_headers_are_431) {
    HttpParser parser(100);
    std::string bytes = "GET / HTTP/1.1\r\nHost: a\r\nX: ";
    bytes.append(HttpParser::HEADER_BYTES_MAX + 1, 'x');
    EXPECT_EQ(parser.feed(bytes).error_status, 431u);
}

TEST(HttpParser, endless_chunk_extension_is_431) {
    HttpParser parser(100);
    std::string bytes = "5;x=";
    const std::string head = "POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n";
    const auto fed = parser.feed(head);
    EXPECT_EQ(fed.consumed, head.size());
    bytes.append(HttpParser::HEADER_BYTES_MAX + 1, 'x');
    EXPECT_EQ(parser.feed(bytes).error_status, 431u);
}

/// Status of the refusal of `bytes`, whether they come at once or one by one; 0: there is none.
unsigned refusal_of(const std::string& bytes) {
    HttpParser at_once(100);
    const unsigned status = at_once.feed(bytes).error_status;
    HttpParser slowly(100);
    std::string pending;
    unsigned last = 0;
    for (size_t i = 0; i < bytes.size() && last == 0; ++i) {
        pending.push_back(bytes[i]);
        const auto fed = slowly.feed(pending);
        last = fed.error_status;
        pending.erase(0, fed.consumed);
        if (fed.complete) {
            (void)slowly.take();
        }
    }
    EXPECT_EQ(last, status) << bytes;
    return status;
}

const std::string BEGUN = "POST / HTTP/1.1\r\nHost: a\r\n";

TEST(HttpParser, malformed_requests_are_400) {
    for (const std::string& bytes : {
             std::string("GARBAGE\r\n\r\n"),
             std::string("\x16\x03\x01\x02"),  // A TLS client.
             std::string("GET / HTTP/1.1 \r\nHost: a\r\n\r\n"),
             std::string("GET /a b HTTP/1.1\r\nHost: a\r\n\r\n"),
             std::string("GET / FTP/1.1\r\nHost: a\r\n\r\n"),
             BEGUN + "X : y\r\n\r\n",
             BEGUN + ": y\r\n\r\n",
             BEGUN + "X: a\rb\r\n\r\n",
             BEGUN + "X: a\nY: b\r\n\r\n",
             BEGUN + std::string("X: a\0b\r\n\r\n", 10),
             BEGUN + "Content-Length: -1\r\n\r\n",
             BEGUN + "Content-Length: 0x1\r\n\r\nx",
         }) {
        EXPECT_EQ(refusal_of(bytes), 400u) << bytes;
    }
}

TEST(HttpParser, lines_that_end_without_a_return_are_400) {
    for (const char* bytes :
         {"GET / HTTP/1.1\n", "GET / HTTP/1.1\nHost: a\n\n", "GET / HTTP/1.1\r\nHost: a\n"}) {
        EXPECT_EQ(refusal_of(bytes), 400u) << bytes;
    }
}

TEST(HttpParser, header_lines_that_go_on_in_the_next_one_are_400) {
    for (const char* bytes : {"X: a\r\n b\r\n\r\n", "X: a\r\n\tb\r\n\r\n", "X:\r\n a\r\n\r\n",
                              " X: a\r\n\r\n", "Transfer-Encoding:\r\n chunked\r\n\r\n0\r\n\r\n"}) {
        EXPECT_EQ(refusal_of(BEGUN + bytes), 400u) << bytes;
    }
}

TEST(HttpParser, one_host_is_named_and_it_can_be_one) {
    for (const char* host : {"", "Host: a\r\nHost: a\r\n", "Host: a b\r\n", "Host: a, b\r\n",
                             "Host: u@a\r\n", "Host: a/b\r\n"}) {
        EXPECT_EQ(refusal_of("GET / HTTP/1.1\r\n" + std::string(host) + "\r\n"), 400u) << host;
    }
    EXPECT_EQ(refusal_of("GET / HTTP/1.1\r\nHost:\r\n\r\n"), 0u);
    EXPECT_EQ(refusal_of("GET / HTTP/1.1\r\nHost: [::1]:8545\r\n\r\n"), 0u);
    EXPECT_EQ(refusal_of("GET / HTTP/1.1\r\nHost: a,b\r\n\r\n"), 0u) << "RFC 3986 3.2.2";
}

// RFC 9112 6.1 and 6.3: the end of such a body could be anywhere.
TEST(HttpParser, transfer_encodings_that_do_not_end_in_chunked_are_400) {
    for (const char* coding :
         {"gzip", "identity", "", "chunked, gzip", "xchunked", "chunkedx", "chunked, chunked",
          "chunked;q=1", "\"chunked\"", "chunked x", "chunked\r\nTransfer-Encoding: gzip",
          "gzip\r\nContent-Length: 3", "chunked\r\nTransfer-Encoding: chunked"}) {
        EXPECT_EQ(
            refusal_of(BEGUN + "Transfer-Encoding: " + coding + "\r\n\r\n3\r\nabc\r\n0\r\n\r\n"),
            400u)
            << coding;
    }
    EXPECT_EQ(refusal_of("POST / HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"), 400u);
}

TEST(HttpParser, codings_beside_chunked_are_501) {
    for (const char* coding : {"gzip, chunked", "gzip\r\nTransfer-Encoding: chunked"}) {
        EXPECT_EQ(refusal_of(BEGUN + "Transfer-Encoding: " + coding + "\r\n\r\n0\r\n\r\n"), 501u)
            << coding;
    }
    EXPECT_EQ(refusal_of(BEGUN + "Transfer-Encoding: CHUNKED\r\n\r\n0\r\n\r\n"), 0u);
}

TEST(HttpParser, lengths_that_differ_or_stand_beside_a_coding_are_400) {
    for (const char* lines :
         {"Content-Length: 1\r\nContent-Length: 2\r\n", "Content-Length: 1, 2\r\n",
          "Content-Length: 1\r\nTransfer-Encoding: chunked\r\n",
          "Transfer-Encoding: chunked\r\nContent-Length: 1\r\n"}) {
        EXPECT_EQ(refusal_of(BEGUN + lines + "\r\n0\r\n\r\n"), 400u) << lines;
    }
    EXPECT_EQ(refusal_of(BEGUN + "Content-Length: 1\r\nContent-Length: 1\r\n\r\nx"), 0u);
}

TEST(HttpParser, other_versions_are_505) {
    for (const char* version : {"2.0", "9.9", "0.9", "1.2"}) {
        EXPECT_EQ(refusal_of("GET / HTTP/" + std::string(version) + "\r\nHost: a\r\n\r\n"), 505u);
    }
}

TEST(HttpParser, endless_targets_are_414) {
    HttpParser parser(100);
    EXPECT_EQ(parser.feed("GET /" + std::string(HttpParser::HEADER_BYTES_MAX, 'x')).error_status,
              414u);
}

TEST(HttpParser, headers_that_come_line_by_line_have_the_same_limit) {
    HttpParser parser(100);
    std::string pending = BEGUN;
    size_t sent = 0;
    HttpParser::Fed fed;
    while (fed.error_status == 0 && sent < 10 * HttpParser::HEADER_BYTES_MAX) {
        fed = parser.feed(pending);
        pending.erase(0, fed.consumed);
        // The first letter of the next line lets the parser take the one before.
        pending += pending.empty() ? "X: y\r\nX" : ": y\r\nX";
        sent += 7;
    }
    EXPECT_EQ(fed.error_status, 431u);
    EXPECT_LE(sent, 2 * HttpParser::HEADER_BYTES_MAX);
}

TEST(HttpParser, trailers_are_no_headers) {
    HttpParser parser(100);
    const auto fed = parser.feed(BEGUN +
                                 "Transfer-Encoding: chunked\r\n\r\n0\r\nHost: b\r\nContent-Type: "
                                 "application/json\r\nConnection: close\r\n\r\n");
    ASSERT_TRUE(fed.complete);
    const ParsedRequest got = parser.take();
    EXPECT_EQ(got.host, "a");
    EXPECT_EQ(got.request.content_type, "");
    EXPECT_TRUE(got.keep_alive);
}

// RFC 9112 3.2
TEST(HttpParser, every_form_of_target_comes_out_as_a_path) {
    const auto read = [](const std::string& line) {
        HttpParser parser(100);
        const auto fed = parser.feed(line + " HTTP/1.1\r\nHost: header:1\r\n\r\n");
        if (!fed.complete) {
            return std::to_string(fed.error_status);
        }
        const ParsedRequest got = parser.take();
        return got.host + " " + got.request.target;
    };
    EXPECT_EQ(read("GET /x?y"), "header:1 /x?y");
    EXPECT_EQ(read("GET http://url:2/x?y"), "url:2 /x?y");
    EXPECT_EQ(read("GET HTTPS://url"), "url /");
    EXPECT_EQ(read("GET http://url?y"), "url /?y");
    EXPECT_EQ(read("GET http://[::1]:2/x"), "[::1]:2 /x");
    EXPECT_EQ(read("OPTIONS *"), "header:1 *");
    EXPECT_EQ(read("OPTIONS http://url"), "url *");
    EXPECT_EQ(read("CONNECT url:2"), "header:1 url:2");
    for (const char* none : {"GET *", "GET x", "GET url:2", "GET http:///x", "GET http://u@url/x",
                             "GET ftp://url/x", "GET http:/x"}) {
        EXPECT_EQ(read(none), "400") << none;
    }
}

TEST(HttpParser, continue_is_wanted_once) {
    HttpParser parser(100);
    EXPECT_FALSE(parser.wants_continue());
    (void)parser.feed(
        "POST / HTTP/1.1\r\nHost: a\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n");
    EXPECT_TRUE(parser.wants_continue());
    EXPECT_FALSE(parser.wants_continue());
    EXPECT_TRUE(parser.feed("x").complete);
}

TEST(HttpParser, a_websocket_is_asked_for_by_get_and_two_headers) {
    const auto asks = [](std::string_view start, std::string_view lines) {
        HttpParser parser(100);
        EXPECT_TRUE(parser
                        .feed(std::string(start) + "\r\nHost: a\r\n" + std::string(lines) +
                              "Sec-WebSocket-Key: k\r\nSec-WebSocket-Version: 13\r\n\r\n")
                        .complete);
        return parser.take().websocket;
    };
    const auto asked =
        asks("GET / HTTP/1.1", "Connection: keep-alive, Upgrade\r\nUpgrade: WebSocket\r\n");
    ASSERT_TRUE(asked.has_value());
    EXPECT_EQ(asked->key, "k");
    EXPECT_EQ(asked->version, "13");
    const std::string both = "Connection: Upgrade\r\nUpgrade: websocket\r\n";
    EXPECT_TRUE(asks("GET / HTTP/1.1", both));
    EXPECT_FALSE(asks("POST / HTTP/1.1", both));
    EXPECT_FALSE(asks("GET / HTTP/1.0", both));
    EXPECT_FALSE(asks("GET / HTTP/1.1", "Upgrade: websocket\r\n"));
    EXPECT_FALSE(asks("GET / HTTP/1.1", "Connection: Upgrade\r\nUpgrade: h2c\r\n"));
}

TEST(HttpParser, tells_a_browser_from_a_program) {
    const auto accepts_html = [](std::string_view headers) {
        HttpParser parser(1000);
        const std::string text = "GET / HTTP/1.1\r\nHost: a\r\n" + std::string(headers) + "\r\n";
        EXPECT_TRUE(parser.feed(text).complete);
        return parser.take().request.accepts_html;
    };
    EXPECT_TRUE(accepts_html("Accept: text/html,application/xhtml+xml,*/*;q=0.8\r\n"));
    EXPECT_FALSE(accepts_html("Accept: */*\r\n"));
    EXPECT_FALSE(accepts_html(""));
}

}  // namespace
}  // namespace otento::net
