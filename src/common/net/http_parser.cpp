#include <common/net/http_parser.hpp>

#include <common/base/ascii.hpp>

#include <boost/asio/buffer.hpp>
#include <boost/beast/core/buffers_range.hpp>
#include <boost/beast/http/error.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/rfc7230.hpp>

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

namespace otento::net {
namespace {

namespace http = boost::beast::http;
using boost::system::error_code;

// A string body that reserves little up front: the announced length is only a promise.
struct GrowingBody {
    using value_type = std::string;

    class reader {
      public:
        template <bool IS_REQUEST, typename Fields>
        reader(http::header<IS_REQUEST, Fields>&, value_type& body) : body_(body) {}

        void init(const boost::optional<uint64_t>& length, error_code& ec) {
            constexpr uint64_t RESERVE_MAX = 16u << 10;
            body_.reserve(static_cast<size_t>(std::min(length.value_or(0), RESERVE_MAX)));
            ec = {};
        }

        template <typename Buffers>
        size_t put(const Buffers& buffers, error_code& ec) {
            size_t size = 0;
            for (const auto buffer : boost::beast::buffers_range_ref(buffers)) {
                body_.append(static_cast<const char*>(buffer.data()), buffer.size());
                size += buffer.size();
            }
            ec = {};
            return size;
        }

        void finish(error_code& ec) { ec = {}; }

      private:
        value_type& body_;
    };
};

struct Problem {
    unsigned status = 0;  ///< 0: none.
    std::string_view text = {};
};

constexpr Problem BAD_HOST{400, "exactly one valid Host header is needed\n"};
constexpr Problem BAD_TARGET{400, "the request target is neither a path nor an http URL\n"};
constexpr Problem BAD_CODING{400,
                             "Transfer-Encoding must end with chunked, and requires HTTP/1.1\n"};
constexpr Problem BARE_LINE_FEED{400, "header lines must end with CR LF\n"};
constexpr Problem FOLDED_LINE{400, "a header must not continue on the next line\n"};
constexpr Problem BODY_TOO_LARGE{413, "request body too large\n"};
constexpr Problem TARGET_TOO_LONG{414, "request target too long\n"};
constexpr Problem HEADER_TOO_LARGE{431, "request header too large\n"};
constexpr Problem FOREIGN_CODING{501, "only the chunked Transfer-Encoding is supported\n"};
constexpr Problem OTHER_VERSION{505, "HTTP version not supported\n"};

/// Beast speaks of a bad version wherever a request line does not end as it should.
bool names_other_version(std::string_view bytes) {
    const std::string_view line = bytes.substr(0, bytes.find_first_of("\r\n"));
    const std::string_view version = line.substr(line.rfind(' ') + 1);
    const auto digit = [&](size_t at) { return version[at] >= '0' && version[at] <= '9'; };
    return std::ranges::count(line, ' ') == 2 && version.size() == 8 &&
           version.starts_with("HTTP/") && digit(5) && version[6] == '.' && digit(7) &&
           version != "HTTP/1.0" && version != "HTTP/1.1";
}

/// A line that begins with a blank continues the header before it (obs-fold).
bool has_folded_line(std::string_view lines) {
    size_t end = lines.find('\n');
    while (end != std::string_view::npos && end + 1 < lines.size()) {
        if (lines[end + 1] == ' ' || lines[end + 1] == '\t') {
            return true;
        }
        end = lines.find('\n', end + 1);
    }
    return false;
}

/// Of a Host header or a URL: no blank, no user, no path.
bool is_authority(std::string_view text) {
    return std::ranges::none_of(text, [](char c) {
        switch (c) {
            case ' ':
            case '\t':
            case '@':
            case '/':
            case '\\':
            case '?':
            case '#':
            case '"':
            case '<':
            case '>':
                return true;
            default:
                return false;
        }
    });
}

/// Position behind `http://` or `https://`; 0 where the target begins otherwise.
size_t scheme_size(std::string_view target) {
    for (const std::string_view scheme : {"http://", "https://"}) {
        if (equal_ignoring_case(target.substr(0, scheme.size()), scheme)) {
            return scheme.size();
        }
    }
    return 0;
}

/// Brings the forms of a target (RFC 9112 3.2) down to a path, or "*". False if it has none.
bool read_target(ParsedRequest& out) {
    std::string& target = out.request.target;
    if (target.starts_with('/') || out.request.method == "CONNECT") {
        return true;
    }
    const bool options = out.request.method == "OPTIONS";
    const size_t begin = scheme_size(target);
    if (begin == 0) {
        return target == "*" && options;
    }
    // RFC 9112 3.2.2: the host of the URL counts and not the header.
    const size_t end = std::min(target.find_first_of("/?", begin), target.size());
    out.host = target.substr(begin, end - begin);
    target.erase(0, end);
    if (target.empty() && options) {
        target = "*";  // RFC 9112 3.2.4
    } else if (!target.starts_with('/')) {
        target.insert(0, "/");
    }
    return !out.host.empty() && is_authority(out.host);
}

template <typename Message>
std::optional<WebSocketRequest> read_websocket(const Message& message) {
    if (message.method() != http::verb::get || message.version() < 11 ||
        !http::token_list{message[http::field::connection]}.exists("upgrade") ||
        !http::token_list{message[http::field::upgrade]}.exists("websocket")) {
        return std::nullopt;
    }
    return WebSocketRequest{.key = message[http::field::sec_websocket_key],
                            .version = message[http::field::sec_websocket_version]};
}

}  // namespace

struct HttpParser::Impl {
    explicit Impl(size_t body_max) : body_bytes_max(body_max) { restart(); }

    void restart() {
        parser.emplace();
        parser->header_limit(HEADER_BYTES_MAX);
        parser->body_limit(body_bytes_max);
        header_bytes = 0;
        continue_told = false;
    }

    [[nodiscard]] static Fed refuse(const Problem& problem) {
        return {.error_status = problem.status, .error_text = std::string(problem.text)};
    }

    [[nodiscard]] Fed refuse(const error_code& ec, std::string_view bytes) const {
        if (ec == http::error::body_limit) {
            return refuse(BODY_TOO_LARGE);
        }
        if (ec == http::error::header_limit || ec == http::error::buffer_overflow) {
            return refuse(header_bytes == 0 ? TARGET_TOO_LONG : HEADER_TOO_LARGE);
        }
        if (ec == http::error::bad_version && names_other_version(bytes)) {
            return refuse(OTHER_VERSION);
        }
        return {.error_status = 400, .error_text = "bad request: " + ec.message() + "\n"};
    }

    /// RFC 9112 6.1 and 6.3: who cannot tell where a body ends must not guess.
    /// @param lines   Transfer-Encoding headers. @param coding  The last one's value.
    [[nodiscard]] Problem coding_problem(size_t lines, std::string_view coding) const {
        constexpr std::string_view CHUNKED = "chunked";
        if (lines == 0) {
            return {};
        }
        if (!parser->chunked() || request.http_1_0 || coding.size() < CHUNKED.size() ||
            !equal_ignoring_case(coding.substr(coding.size() - CHUNKED.size()), CHUNKED)) {
            return BAD_CODING;
        }
        return lines == 1 && coding.size() == CHUNKED.size() ? Problem{} : FOREIGN_CODING;
    }

    void take_own(std::string_view name, std::string_view value) {
        constexpr std::string_view PREFIX = "otento-";
        if (name.size() > PREFIX.size() &&
            equal_ignoring_case(name.substr(0, PREFIX.size()), PREFIX)) {
            std::string rest(name.substr(PREFIX.size()));
            std::ranges::transform(rest, rest.begin(), [](char c) { return lower(c); });
            request.request.own_headers.emplace_back(std::move(rest), value);
        }
        for (const std::string_view kept : KEPT_HEADERS) {
            if (equal_ignoring_case(name, kept)) {
                request.request.own_headers.emplace_back(kept, value);
            }
        }
    }

    /// Takes what the server acts upon now: trailers, which Beast adds to the headers, are none
    /// (RFC 9110 6.5.1).
    [[nodiscard]] Problem take_header() {
        const auto& message = parser->get();
        request = {};
        request.request.method = std::string(message.method_string());
        request.request.target = std::string(message.target());
        request.keep_alive = parser->keep_alive();
        request.http_1_0 = message.version() == 10;
        request.websocket = read_websocket(message);
        size_t hosts = 0;
        size_t codings = 0;
        std::string_view coding;
        for (const auto& field : message) {
            switch (field.name()) {
                case http::field::content_type:
                    request.request.content_type = field.value();
                    break;
                case http::field::host:
                    request.host = field.value();
                    ++hosts;
                    break;
                case http::field::origin:
                    request.origin = field.value();
                    request.request.origin = field.value();
                    break;
                case http::field::authorization:
                    request.authorization = field.value();
                    request.request.authorization = field.value();
                    break;
                case http::field::cookie:
                    request.request.cookie = field.value();
                    break;
                case http::field::accept:
                    request.request.accepts_html =
                        request.request.accepts_html ||
                        field.value().find("text/html") != std::string_view::npos;
                    break;
                case http::field::access_control_request_method:
                    request.preflight_method = field.value();
                    break;
                case http::field::access_control_request_headers:
                    request.preflight_headers = field.value();
                    break;
                case http::field::transfer_encoding:
                    coding = field.value();
                    ++codings;
                    break;
                case http::field::unknown:
                    take_own(field.name_string(), field.value());
                    break;
                default:
                    break;
            }
        }
        // Two Host headers mean two readers may disagree on who was asked (RFC 9112 3.2).
        if (hosts > 1 || (hosts == 0 && !request.http_1_0) || !is_authority(request.host)) {
            return BAD_HOST;
        }
        return read_target(request) ? coding_problem(codings, coding) : BAD_TARGET;
    }

    [[nodiscard]] Fed feed_header(std::string_view bytes) {
        error_code ec;
        const size_t read = parser->put(boost::asio::buffer(bytes.data(), bytes.size()), ec);
        header_bytes += read;
        if (ec && ec != http::error::need_more) {
            return refuse(ec, bytes);
        }
        // Beast bounds what waits for its end, and not the sum of lines that come one by one.
        if (header_bytes > HEADER_BYTES_MAX) {
            return refuse(HEADER_TOO_LARGE);
        }
        // RFC 9112 5.2. Beast joins such lines, another reader may see two headers.
        if (has_folded_line(bytes.substr(0, read))) {
            return refuse(FOLDED_LINE);
        }
        // Beast would wait for the end of a header that has come, as somebody types it into netcat.
        const std::string_view rest = bytes.substr(read);
        if (!parser->is_header_done() && rest.ends_with('\n') && !rest.ends_with("\r\n")) {
            return refuse(BARE_LINE_FEED);
        }
        const Problem problem = parser->is_header_done() ? take_header() : Problem{};
        return problem.status == 0 ? Fed{.consumed = read} : refuse(problem);
    }

    [[nodiscard]] Fed feed_body(std::string_view bytes) {
        // Beast asserts that it sees no less once it has seen the last chunk's line; no chunked
        // body ends with less, so waiting costs nothing.
        constexpr size_t LAST_CHUNK_BYTES = 5;
        if (bytes.size() < (parser->chunked() ? LAST_CHUNK_BYTES : 1)) {
            return {};
        }
        error_code ec;
        parser->eager(true);
        const size_t read = parser->put(boost::asio::buffer(bytes.data(), bytes.size()), ec);
        if (ec && ec != http::error::need_more) {
            return refuse(ec, bytes);
        }
        // Beast bounds neither chunk headers nor trailers: whatever it cannot consume is one of
        // these.
        if (!parser->is_done() && bytes.size() - read > HEADER_BYTES_MAX) {
            return refuse(HEADER_TOO_LARGE);
        }
        return {.consumed = read};
    }

    size_t body_bytes_max;
    size_t header_bytes = 0;  // Consumed of the header so far.
    bool continue_told = false;
    ParsedRequest request;  // Without its body; once the header is there.
    std::optional<http::request_parser<GrowingBody>> parser;
};

HttpParser::HttpParser(size_t body_bytes_max) : impl_(std::make_unique<Impl>(body_bytes_max)) {}
HttpParser::~HttpParser() = default;

HttpParser::Fed HttpParser::feed(std::string_view bytes) {
    const auto& parser = *impl_->parser;
    size_t consumed = 0;
    // RFC 9112 2.2: empty lines before a request are skipped.
    if (!parser.got_some()) {
        while (bytes.substr(consumed).starts_with("\r\n")) {
            consumed += 2;
        }
        const std::string_view rest = bytes.substr(consumed);
        if (rest.empty() || rest == "\r") {
            return {.consumed = consumed};
        }
    }
    if (!parser.is_header_done()) {
        Fed header = impl_->feed_header(bytes.substr(consumed));
        header.consumed += consumed;
        if (header.error_status != 0 || !parser.is_header_done()) {
            return header;
        }
        consumed = header.consumed;
    }
    Fed body = parser.is_done() ? Fed{} : impl_->feed_body(bytes.substr(consumed));
    body.consumed += consumed;
    body.complete = body.error_status == 0 && parser.is_done();
    return body;
}

ParsedRequest HttpParser::take() {
    ASSERT(impl_->parser->is_done());
    ParsedRequest out = std::move(impl_->request);
    out.request.body = std::move(impl_->parser->get().body());
    impl_->restart();
    return out;
}

bool HttpParser::wants_continue() {
    const auto& parser = *impl_->parser;
    if (!parser.is_header_done() || parser.is_done() || std::exchange(impl_->continue_told, true)) {
        return false;
    }
    return !impl_->request.http_1_0 &&
           http::token_list{parser.get()[http::field::expect]}.exists("100-continue");
}

bool HttpParser::in_request() const noexcept {
    return impl_->parser->got_some();
}

}  // namespace otento::net
