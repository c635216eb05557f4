#include <wallet/custody/signer_socket.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>

#include <fmt/format.h>

namespace otento::custody {
namespace {

using jsonrpc::text_of;

constexpr uint32_t SIGNED_WITHIN_MS = 20'000;  // Devices take their time.
constexpr int64_t FORBIDDEN = -32001;
constexpr size_t MESSAGE_BYTES_MAX = size_t{4} << 20;

jsonrpc::Writer begin_answer() {
    jsonrpc::Writer out;
    out.begin_object().key("jsonrpc").string("2.0").key("id").number(uint64_t{1});
    return out;
}

std::string refusal(const NotSigned& why) {
    jsonrpc::Writer out = begin_answer();
    out.key("error").begin_object();
    out.key("code").raw(std::to_string(why.forbidden ? FORBIDDEN : -32000));
    out.key("message").string(why.text);
    return out.end_object().end_object().take();
}

Order read_signing_order(jsonrpc::Value call) {
    return {.owner = std::string(text_of(call, "owner")),
            .kept = std::string(text_of(call, "kept")),
            .nonce = jsonrpc::number_of<uint64_t>(call, "nonce"),
            .gas = jsonrpc::number_of<uint64_t>(call, "gas"),
            .data = from_hex(text_of(call, "data")).value_or(Bytes{})};
}

jsonrpc::Writer begin_call(std::string_view method) {
    jsonrpc::Writer out = begin_answer();
    out.key("method").string(method).key("params").begin_array().begin_object();
    return out;
}

}  // namespace

std::string answer_signing(Signer& signer, const std::string& message) {
    const auto document = jsonrpc::parse(message);
    const auto parameters =
        document ? jsonrpc::elements_of(document->root(), "params") : std::vector<jsonrpc::Value>{};
    if (parameters.size() != 1) {
        return refusal({"a signer takes JSON-RPC calls with one object"});
    }
    const std::string_view method = text_of(document->root(), "method");
    if (method == "signer_makeKey") {
        const auto key = signer.make_key(std::string(text_of(parameters[0], "owner")));
        if (!key) {
            return refusal({key.error()});
        }
        jsonrpc::Writer out = begin_answer();
        out.key("result").begin_object();
        out.key("kept").string(key->kept).key("address").data(key->address);
        return out.end_object().end_object().take();
    }
    if (method == "signer_sign") {
        const auto raw = signer.sign(read_signing_order(parameters[0]));
        if (!raw) {
            return refusal(raw.error());
        }
        jsonrpc::Writer out = begin_answer();
        return out.key("result").data(*raw).end_object().take();
    }
    return refusal({"a signer knows signer_makeKey and signer_sign"});
}

Result<std::unique_ptr<net::IpcServer>, std::string> serve_signer(const std::string& path,
                                                                  Signer& signer) {
    auto server = net::IpcServer::start(
        {.path = path, .messages = {.message_bytes_max = MESSAGE_BYTES_MAX}},
        [&signer](const std::shared_ptr<net::MessagePeer>&, const std::string& message,
                  const net::MessageRespond& respond) {
            respond(answer_signing(signer, message));
        });
    if (!server) {
        return Err(fmt::format("the signer's socket {} cannot be made: {}", path,
                               net::to_string(server.error())));
    }
    return *std::move(server);
}

Result<NewKey, std::string> SignerLink::make_key(const std::string& owner) {
    jsonrpc::Writer call = begin_call("signer_makeKey");
    call.key("owner").string(owner);
    const auto answer = exchange(call.end_object().end_array().end_object().take());
    if (!answer) {
        return Err(std::string(answer.error().text));
    }
    const auto result = answer->root().find("result");
    const auto address =
        result ? fixed_from_hex<20>(text_of(*result, "address")) : std::optional<Address>{};
    return address ? Result<NewKey, std::string>(
                         NewKey{.kept = std::string(text_of(*result, "kept")), .address = *address})
                   : Err(std::string("the signer made no key"));
}

Result<Bytes, NotSigned> SignerLink::sign(const Order& order) {
    jsonrpc::Writer call = begin_call("signer_sign");
    call.key("owner").string(order.owner);
    call.key("kept").string(order.kept);
    call.key("nonce").number(order.nonce);
    call.key("gas").number(order.gas);
    call.key("data").data(order.data);
    TRY(const auto answer, exchange(call.end_object().end_array().end_object().take()));
    auto raw = from_hex(text_of(answer.root(), "result"));
    return raw && !raw->empty() ? Result<Bytes, NotSigned>(*std::move(raw))
                                : Err(NotSigned{"the signer signed nothing"});
}

Result<jsonrpc::Document, NotSigned> SignerLink::exchange(const std::string& call) {
    auto transport = free_.with([](auto& free) {
        std::unique_ptr<client::Transport> out;
        if (!free.empty()) {
            out = std::move(free.back());
            free.pop_back();
        }
        return out;
    });
    if (!transport) {
        transport = client::make_ipc_transport(path_, {.timeout_ms = SIGNED_WITHIN_MS});
    }
    auto answer = transport->exchange(call);
    if (!answer) {
        return Err(NotSigned{"the signer does not answer: " + answer.error().detail});
    }
    free_.with([&](auto& free) { free.push_back(std::move(transport)); });
    auto document = jsonrpc::parse(*std::move(answer));
    if (!document) {
        return Err(NotSigned{"the signer answers with something that is no JSON"});
    }
    const auto error = document->root().find("error");
    if (error) {
        return Err(
            NotSigned{.text = std::string(text_of(*error, "message")),
                      .forbidden = jsonrpc::number_of<int64_t>(*error, "code") == FORBIDDEN});
    }
    return *std::move(document);
}

}  // namespace otento::custody
