#include <wallet/custody/signer_socket.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

namespace otento::custody {
namespace {

using jsonrpc::text_of;

constexpr uint32_t SIGN_TIMEOUT_MS = 60'000;  // KMS and PKCS#11 devices can be slow.
constexpr int64_t POLICY_VIOLATION_CODE = -32001;
/// The name of the JSON field that carries a stored key in signer messages.
constexpr std::string_view STORED_KEY_FIELD = "kept";
constexpr size_t MESSAGE_BYTES_MAX = size_t{48} << 20;

jsonrpc::Writer begin_message() {
    jsonrpc::Writer out;
    out.begin_object().key("jsonrpc").string("2.0").key("id").number(uint64_t{1});
    return out;
}

std::string error_response(const SignError& error) {
    jsonrpc::Writer out = begin_message();
    out.key("error").begin_object();
    out.key("code").raw(std::to_string(error.forbidden ? POLICY_VIOLATION_CODE : -32000));
    out.key("message").string(error.text.english());
    return out.end_object().end_object().take();
}

SignRequest read_sign_request(jsonrpc::Value call) {
    return {.owner = std::string(text_of(call, "owner")),
            .stored_key = std::string(text_of(call, STORED_KEY_FIELD)),
            .nonce = jsonrpc::number_of<uint64_t>(call, "nonce"),
            .gas = jsonrpc::number_of<uint64_t>(call, "gas"),
            .data = from_hex(text_of(call, "data")).value_or(Bytes{})};
}

jsonrpc::Writer begin_request(std::string_view method) {
    jsonrpc::Writer out = begin_message();
    out.key("method").string(method).key("params").begin_array().begin_object();
    return out;
}

void write_sign_request(jsonrpc::Writer& out, const SignRequest& request) {
    out.key("owner").string(request.owner);
    out.key(STORED_KEY_FIELD).string(request.stored_key);
    out.key("nonce").number(request.nonce);
    out.key("gas").number(request.gas);
    out.key("data").data(request.data);
}

/// Handles signer_signAll. Its result has one object for each request, with either the signed
/// transaction in `raw` or a message in `error`.
std::string handle_sign_all(Signer& signer, jsonrpc::Value parameter) {
    std::vector<SignRequest> requests;
    for (const jsonrpc::Value request : jsonrpc::elements_of(parameter, "requests")) {
        requests.push_back(read_sign_request(request));
    }
    jsonrpc::Writer out = begin_message();
    out.key("result").begin_array();
    for (const auto& raw : signer.sign_all(requests)) {
        out.begin_object();
        if (raw) {
            out.key("raw").data(*raw);
        } else {
            out.key("error")
                .string(raw.error().text.english())
                .key("stored")
                .string(raw.error().text.stored())
                .key("forbidden")
                .boolean(raw.error().forbidden);
        }
        out.end_object();
    }
    return out.end_array().end_object().take();
}

}  // namespace

std::string handle_signer_message(Signer& signer, const std::string& message) {
    const auto document = jsonrpc::parse(message);
    const auto parameters =
        document ? jsonrpc::elements_of(document->root(), "params") : std::vector<jsonrpc::Value>{};
    if (parameters.size() != 1) {
        return error_response(
            {"invalid signer request: expected JSON-RPC with exactly one object in params"});
    }
    const std::string_view method = text_of(document->root(), "method");
    if (method == "signer_makeKey") {
        const auto key = signer.make_key(std::string(text_of(parameters[0], "owner")));
        if (!key) {
            return error_response({key.error()});
        }
        jsonrpc::Writer out = begin_message();
        out.key("result").begin_object();
        out.key(STORED_KEY_FIELD).string(key->stored_key).key("address").data(key->address);
        return out.end_object().end_object().take();
    }
    if (method == "signer_signAll") {
        return handle_sign_all(signer, parameters[0]);
    }
    if (method == "signer_sign") {
        const auto raw = signer.sign(read_sign_request(parameters[0]));
        if (!raw) {
            return error_response(raw.error());
        }
        jsonrpc::Writer out = begin_message();
        return out.key("result").data(*raw).end_object().take();
    }
    return error_response(
        {"unknown method: the signer supports signer_makeKey, signer_sign and signer_signAll"});
}

Result<std::unique_ptr<net::IpcServer>, std::string> serve_signer(const std::string& path,
                                                                  Signer& signer) {
    auto server = net::IpcServer::start(
        {.path = path, .messages = {.message_bytes_max = MESSAGE_BYTES_MAX}},
        [&signer](const std::shared_ptr<net::MessagePeer>&, const std::string& message,
                  const net::MessageRespond& respond) {
            respond(handle_signer_message(signer, message));
        });
    if (!server) {
        return Err(fmt::format("cannot create the signer's socket {}: {}", path,
                               net::to_string(server.error())));
    }
    return *std::move(server);
}

Result<NewKey, std::string> RemoteSigner::make_key(const std::string& owner) {
    jsonrpc::Writer call = begin_request("signer_makeKey");
    call.key("owner").string(owner);
    const auto response = exchange(call.end_object().end_array().end_object().take());
    if (!response) {
        return Err(response.error().text.english());
    }
    const auto result = response->root().find("result");
    const auto address =
        result ? fixed_from_hex<20>(text_of(*result, "address")) : std::optional<Address>{};
    return address ? Result<NewKey, std::string>(
                         NewKey{.stored_key = std::string(text_of(*result, STORED_KEY_FIELD)),
                                .address = *address})
                   : Err(std::string("the signer's response does not contain the new key"));
}

Result<Bytes, SignError> RemoteSigner::sign(const SignRequest& request) {
    jsonrpc::Writer call = begin_request("signer_sign");
    write_sign_request(call, request);
    TRY(const auto response, exchange(call.end_object().end_array().end_object().take()));
    auto raw = from_hex(text_of(response.root(), "result"));
    return raw && !raw->empty()
               ? Result<Bytes, SignError>(*std::move(raw))
               : Err(SignError{"the signer's response does not contain a signed transaction"});
}

std::vector<Result<Bytes, SignError>> RemoteSigner::sign_all(
    std::span<const SignRequest> requests) {
    jsonrpc::Writer call = begin_request("signer_signAll");
    call.key("requests").begin_array();
    for (const SignRequest& request : requests) {
        write_sign_request(call.begin_object(), request);
        call.end_object();
    }
    const auto response = exchange(call.end_array().end_object().end_array().end_object().take());
    std::vector<Result<Bytes, SignError>> out;
    if (!response) {
        out.assign(requests.size(), Err(response.error()));
        return out;
    }
    for (const jsonrpc::Value result : jsonrpc::elements_of(response->root(), "result")) {
        auto raw = from_hex(text_of(result, "raw"));
        out.push_back(raw && !raw->empty()
                          ? Result<Bytes, SignError>(*std::move(raw))
                          : Err(SignError{.text = Message::from_stored(std::string(text_of(
                                              result, result.find("stored") ? "stored" : "error"))),
                                          .forbidden = text_of(result, "forbidden") == "true"}));
    }
    if (out.size() != requests.size()) {
        out.assign(requests.size(),
                   Err(SignError{"the signer's response has the wrong number of results"}));
    }
    return out;
}

Result<jsonrpc::Document, SignError> RemoteSigner::exchange(const std::string& call) {
    auto transport = idle_transports_.with([](auto& idle) {
        std::unique_ptr<client::Transport> out;
        if (!idle.empty()) {
            out = std::move(idle.back());
            idle.pop_back();
        }
        return out;
    });
    if (!transport) {
        transport = client::make_ipc_transport(path_, {.timeout_ms = SIGN_TIMEOUT_MS});
    }
    auto response = transport->exchange(call);
    if (!response) {
        return Err(SignError{msg::signer_unavailable({.cause = response.error().detail})});
    }
    idle_transports_.with([&](auto& idle) { idle.push_back(std::move(transport)); });
    auto document = jsonrpc::parse(*std::move(response));
    if (!document) {
        return Err(SignError{"the signer's response is not valid JSON"});
    }
    const auto error = document->root().find("error");
    if (error) {
        return Err(SignError{
            .text = Message::from_stored(std::string(text_of(*error, "message"))),
            .forbidden = jsonrpc::number_of<int64_t>(*error, "code") == POLICY_VIOLATION_CODE});
    }
    return *std::move(document);
}

}  // namespace otento::custody
