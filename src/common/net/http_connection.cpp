#include <common/net/http_connection.hpp>

#include <common/base/logger.hpp>
#include <common/net/http_policy.hpp>
#include <common/net/http_response.hpp>
#include <common/net/loop.hpp>

#include <fmt/core.h>
#include <boost/asio/buffer.hpp>

#include <algorithm>
#include <exception>
#include <span>
#include <utility>
#include <vector>

namespace otento::net {
namespace {

using boost::system::error_code;
namespace asio = boost::asio;

// Requests of one connection answered at a time; more wait in the socket.
constexpr size_t PIPELINE_MAX = 64;
// Output above this stops the reading of further requests until the client takes it.
constexpr size_t OUTPUT_BYTES_SOFT_MAX = 1u << 20;
// Smaller pieces are joined, so that a batch of answers is one buffer.
constexpr size_t JOIN_BYTES_MAX = 16u << 10;
constexpr size_t GATHER_MAX = 16;
// How long a refused client may go on sending before it is cut off. Closing at once could destroy
// the refusal, since the kernel answers unread bytes with a reset.
constexpr std::chrono::milliseconds LINGER{2'000};

HttpResponse plain(unsigned status, std::string text) {
    return {.status = status, .content_type = "text/plain; charset=utf-8", .body = std::move(text)};
}

/// RFC 6750 section 3.
HttpResponse unauthorized(const std::string& reason) {
    HttpResponse out = plain(401, reason + "\n");
    out.headers.emplace_back("WWW-Authenticate", "Bearer");
    return out;
}

bool is_open(std::string_view target, const std::vector<std::string>& open_paths) {
    const std::string_view path = target.substr(0, target.find('?'));
    return std::ranges::find(open_paths, path) != open_paths.end();
}

}  // namespace

HttpConnection::HttpConnection(uint64_t id, TimedStream stream, std::string remote,
                               HttpConnectionContext& context)
    : id_(id),
      stream_(std::move(stream)),
      client_(std::make_shared<TcpClientEnd>(stream_.socket().native_handle())),
      context_(context),
      parser_(context.options->body_bytes_max),
      remote_(std::move(remote)),
      active_ms_(monotonic_ms()) {}

void HttpConnection::start() {
    error_code ec;
    auto& socket = stream_.socket();
    socket.non_blocking(true, ec);
    if (ec) {
        close();
        return;
    }
    socket.set_option(asio::ip::tcp::no_delay(true), ec);
    receive();
}

bool HttpConnection::may_take_requests() const noexcept {
    return !input_over_ && slots_.size() < PIPELINE_MAX && output_bytes_ < OUTPUT_BYTES_SOFT_MAX &&
           request_bytes_ <= context_.options->body_bytes_max;
}

// --- Receiving

/// Only while nothing is being answered.
void HttpConnection::receive() {
    if (lingering_) {
        // linger() has set the limit.
    } else if (parser_.in_request() || !pending_.empty()) {
        stream_.expires_at(request_deadline_);
    } else {
        stream_.expires_after(std::chrono::milliseconds(context_.options->idle_timeout_ms));
    }
    stream_.async_read_some(asio::buffer(input_),
                            [self = shared_from_this()](const error_code& ec, size_t size) {
                                if (!self->closed_) {
                                    self->on_received(ec, size);
                                }
                            });
}

void HttpConnection::on_received(const error_code& ec, size_t size) {
    if (ec == asio::error::eof && !lingering_) {
        client_closed_ = true;
        input_over_ = true;
    } else if (ec) {
        close();
        return;
    }
    if (!lingering_) {
        active_ms_ = monotonic_ms();
        consume({input_.data(), size});
        // The rest of a large request, without a wait for each piece.
        while (size == input_.size() && !closed_ && slots_.empty() && may_take_requests()) {
            error_code failed;
            const size_t more =
                stream_.socket().read_some(asio::buffer(context_.read_buffer), failed);
            if (failed) {
                break;  // receive() meets it again.
            }
            consume({context_.read_buffer.data(), more});
        }
    }
    flush();
}

void HttpConnection::consume(std::string_view bytes) {
    // Handlers may answer at once, which leads back here; the outer loop goes on with what is left.
    if (consuming_) {
        return;
    }
    consuming_ = true;
    std::string joined;
    if (!pending_.empty()) {
        joined = std::exchange(pending_, {});
        joined.append(bytes);
        bytes = joined;
    }
    while (!bytes.empty() && may_take_requests()) {
        if (!parser_.in_request()) {
            request_deadline_ = std::chrono::steady_clock::now() +
                                std::chrono::milliseconds(context_.options->read_timeout_ms);
        }
        HttpParser::Fed fed = parser_.feed(bytes);
        bytes.remove_prefix(fed.consumed);
        if (fed.error_status != 0) {
            reject(plain(fed.error_status, std::move(fed.error_text)));
        } else if (fed.complete) {
            ParsedRequest parsed = parser_.take();
            if (parsed.websocket && context_.open_websocket) {
                parsed.request.remote = remote_;
                upgrade(parsed, !bytes.empty());
            } else {
                dispatch(std::move(parsed));
            }
        } else {
            if (parser_.wants_continue()) {
                slots_.push_back(
                    {.ready = true, .keep_alive = true, .head = "HTTP/1.1 100 Continue\r\n\r\n"});
            }
            break;
        }
    }
    held_back_ = !input_over_ && !bytes.empty() && !may_take_requests();
    if (!input_over_) {
        pending_.assign(bytes);
    }
    consuming_ = false;
}

void HttpConnection::dispatch(ParsedRequest parsed) {
    const uint64_t number = first_slot_ + slots_.size();
    Slot slot;
    slot.keep_alive = parsed.keep_alive;
    slot.http_1_0 = parsed.http_1_0;
    slot.omit_body = parsed.request.method == "HEAD";
    slot.request_bytes = parsed.request.body.size();
    request_bytes_ += slot.request_bytes;
    input_over_ = input_over_ || !parsed.keep_alive;
    slots_.push_back(std::move(slot));
    if (answer_by_policy(parsed, number)) {
        return;
    }
    parsed.request.remote = remote_;
    parsed.request.client = client_;
    try {
        (*context_.handler)(std::move(parsed.request),
                            context_.make_respond(shared_from_this(), number));
    } catch (const std::exception& error) {
        // The unused answering function has already answered 500.
        logger::error("net",
                      "cannot process an HTTP request: the handler threw an exception error={}",
                      error.what());
    }
}

bool HttpConnection::answer_by_policy(const ParsedRequest& parsed, uint64_t slot) {
    const HttpOptions& options = *context_.options;
    if (!host_allowed(parsed.host, options.virtual_hosts) &&
        !is_open(parsed.request.target, options.open_paths)) {
        answer(slot,
               plain(403,
                     "invalid host specified: add this host name to --http.vhosts to allow it\n"));
        return true;
    }
    if (const std::string refusal = refusal_of(parsed); !refusal.empty()) {
        answer(slot, unauthorized(refusal));
        return true;
    }
    slots_.back().cors_headers = cors_headers(parsed, options.cors_origins);
    if (parsed.request.method != "OPTIONS") {
        return false;
    }
    answer(slot, {.status = 204, .headers = {{"Allow", "GET, HEAD, POST, OPTIONS"}}});
    return true;
}

std::string HttpConnection::refusal_of(const ParsedRequest& parsed) const {
    const HttpOptions& options = *context_.options;
    return !options.refusal || is_open(parsed.request.target, options.open_paths)
               ? std::string()
               : options.refusal(parsed.authorization);
}

/// Leaves the socket to a WebSocket, or says why not. No virtual host has to be named: a browser
/// tells the origin of the page, which is what counts, and nothing else is led here by a false
/// name.
void HttpConnection::upgrade(const ParsedRequest& parsed, bool more_has_come) {
    const HttpOptions& options = *context_.options;
    if (!websocket_allowed(parsed.origin, options.websocket_origins) &&
        !is_own_page(parsed, options.virtual_hosts)) {
        logger::warn("net", "WebSocket refused: origin {} is not allowed", parsed.origin);
        reject(plain(403, "origin not allowed\n"));
    } else if (const std::string refusal = refusal_of(parsed); !refusal.empty()) {
        reject(unauthorized(refusal));
    } else if (auto rejection = options.websocket_rejection
                                    ? options.websocket_rejection(parsed.request.target)
                                    : std::nullopt) {
        reject(*std::move(rejection));
    } else if (more_has_come || !slots_.empty() || !output_.empty()) {
        reject(plain(400,
                     "a WebSocket handshake must be the only pending request on its connection\n"));
    } else if (!context_.has_room_for_websocket()) {
        reject(plain(503, "WebSocket connection limit reached\n"));
    } else {
        closed_ = true;
        input_over_ = true;
        client_->close();  // The socket is not this connection's any more.
        context_.open_websocket(id_, stream_.release_socket(), parsed);
    }
}

void HttpConnection::reject(HttpResponse refusal) {
    const uint64_t number = first_slot_ + slots_.size();
    slots_.push_back({});
    input_over_ = true;
    answer(number, std::move(refusal));
}

// --- Answering

void HttpConnection::answer(uint64_t number, HttpResponse response) {
    if (closed_ || number < first_slot_ || number - first_slot_ >= slots_.size()) {
        return;
    }
    Slot& slot = slots_[number - first_slot_];
    if (slot.ready || slot.streamed) {
        return;
    }
    const bool last = input_over_ && number - first_slot_ == slots_.size() - 1;
    slot.ready = true;
    slot.keep_alive = slot.keep_alive && !last;
    if (response.rest && slot.http_1_0) {
        // HTTP/1.0 has no chunks, so closing the connection marks the end of the body.
        slot.keep_alive = false;
        input_over_ = true;
    }
    slot.head = response_head(
        response,
        {.keep_alive = slot.keep_alive, .http_1_0 = slot.http_1_0, .extra = slot.cors_headers});
    if (!slot.omit_body && status_has_body(response.status)) {
        slot.body = std::move(response.body);
        slot.streamed = response.rest != nullptr;
        slot.rest = std::move(response.rest);
        slot.reservation = std::move(response.reservation);
    }
    if (!consuming_) {
        flush();
    }
}

void HttpConnection::on_chunk(Chunk chunk) {
    if (closed_ || !std::exchange(awaits_chunk_, false)) {
        return;
    }
    if (chunk.status == Chunk::Status::failed) {
        close();
        return;
    }
    Slot& slot = slots_.front();
    slot.ready = true;
    slot.body = std::move(chunk.text);
    slot.reservation = std::move(chunk.reservation);
    if (chunk.status == Chunk::Status::last) {
        slot.rest.reset();
    }
    flush();
}

/// Requests the next chunk of the first response, if that is streamed and all output is written.
void HttpConnection::request_chunk() {
    if (closed_ || awaits_chunk_ || !output_.empty() || slots_.empty()) {
        return;
    }
    if (const Slot& slot = slots_.front(); slot.rest && !slot.ready) {
        awaits_chunk_ = true;
        slot.rest->next(context_.make_deliver(shared_from_this()));
    }
}

/// Makes closing the socket reset the connection, which an HTTP/1.0 client can tell from the
/// regular end of a body.
void HttpConnection::reset_on_close(bool enabled) {
    resets_on_close_ = enabled;
    error_code ec;
    stream_.socket().set_option(asio::socket_base::linger(enabled, 0), ec);
}

void HttpConnection::append_body(Slot& slot) {
    if (slot.reservation) {
        reservations_.push_back(std::move(slot.reservation));
    }
    const bool chunked = slot.streamed && !slot.http_1_0;
    if (!chunked) {
        append_output(std::exchange(slot.body, {}));
        return;
    }
    if (!slot.body.empty()) {  // An empty chunk would end the body (RFC 9112 7.1).
        append_output(fmt::format("{:x}\r\n", slot.body.size()));
        append_output(std::exchange(slot.body, {}));
        append_output("\r\n");
    }
    if (!slot.rest) {
        append_output("0\r\n\r\n");
    }
}

void HttpConnection::append_output(std::string&& piece) {
    output_bytes_ += piece.size();
    if (!output_.empty() && output_.back().size() + piece.size() <= JOIN_BYTES_MAX) {
        output_.back().append(piece);
    } else if (!piece.empty()) {
        output_.push_back(std::move(piece));
    }
}

void HttpConnection::take_ready_slots() {
    while (!slots_.empty() && slots_.front().ready) {
        Slot& slot = slots_.front();
        const bool ends_by_close = slot.streamed && slot.http_1_0;
        if (ends_by_close) {
            reset_on_close(true);
        }
        append_output(std::exchange(slot.head, {}));
        append_body(slot);
        if (slot.rest) {
            slot.ready = false;
            return;
        }
        if (ends_by_close) {
            // The client would read the responses to later requests as part of this body.
            first_slot_ += slots_.size();
            slots_.clear();
            return;
        }
        request_bytes_ -= slot.request_bytes;
        slots_.pop_front();
        ++first_slot_;
    }
}

void HttpConnection::flush() {
    if (closed_ || writing_) {
        return;
    }
    take_ready_slots();
    // Requests that were held back go on as soon as there is room for their answers.
    while (write_some() && !writing_ && held_back_ && may_take_requests()) {
        consume({});
        take_ready_slots();
    }
    if (closed_ || !output_.empty() || !slots_.empty()) {
        request_chunk();
        return;
    }
    active_ms_ = lingering_ ? active_ms_ : monotonic_ms();
    if (input_over_ && !lingering_) {
        if (resets_on_close_) {
            reset_on_close(false);
        }
        if (client_closed_) {
            close();
        } else {
            linger();
        }
        return;
    }
    receive();
}

bool HttpConnection::write_some() {
    while (!output_.empty() && !writing_) {
        std::array<asio::const_buffer, GATHER_MAX> buffers;
        const size_t count = std::min(output_.size(), GATHER_MAX);
        for (size_t i = 0; i < count; ++i) {
            buffers[i] = asio::buffer(output_[i]);
        }
        buffers[0] += output_offset_;
        error_code ec;
        const size_t written = stream_.socket().write_some(std::span(buffers.data(), count), ec);
        if (ec == asio::error::would_block) {
            wait_writable(buffers[0]);
            return true;
        }
        if (ec && ec != asio::error::interrupted) {
            close();
            return false;
        }
        drop_written(written);
    }
    return true;
}

/// The client has the time for all of what waits for it, not for each piece.
void HttpConnection::wait_writable(boost::asio::const_buffer next) {
    if (!write_deadline_) {
        write_deadline_ = std::chrono::steady_clock::now() +
                          std::chrono::milliseconds(context_.options->write_timeout_ms);
    }
    writing_ = true;
    stream_.expires_at(*write_deadline_);
    stream_.async_write_some(next, [self = shared_from_this()](const error_code& ec, size_t size) {
        self->writing_ = false;
        if (ec) {
            self->close();
            return;
        }
        self->drop_written(size);
        self->flush();
    });
}

void HttpConnection::drop_written(size_t written) {
    output_bytes_ -= written;
    written += output_offset_;
    while (!output_.empty() && written >= output_.front().size()) {
        written -= output_.front().size();
        output_.pop_front();
    }
    output_offset_ = written;
    if (output_.empty()) {
        write_deadline_.reset();
        reservations_.clear();
    }
}

// --- Ending

/// Says that nothing more comes, and reads on for a moment: see LINGER.
void HttpConnection::linger() {
    lingering_ = true;
    pending_.clear();
    error_code ec;
    stream_.socket().shutdown(asio::ip::tcp::socket::shutdown_send, ec);
    if (ec) {
        close();
        return;
    }
    stream_.expires_after(LINGER);
    receive();
}

void HttpConnection::finish() {
    input_over_ = true;
    if (slots_.empty() && output_.empty()) {
        close();
    }
}

void HttpConnection::close() {
    if (closed_) {
        return;
    }
    closed_ = true;
    client_->close();
    stream_.close();
    context_.on_closed(id_);
}

uint64_t HttpConnection::idle_ms(uint64_t now_ms) const noexcept {
    const bool busy = !slots_.empty() || !output_.empty();
    return busy || now_ms < active_ms_ ? 0 : now_ms - active_ms_;
}

}  // namespace otento::net
