// Fuzzes the parsers of non-standard request options: state freshness in headers and in the URL
// query, and trace options.
#include <common/jsonrpc/params.hpp>
#include <server/rpc/dispatch/freshness.hpp>
#include <server/rpc/simulation/trace_config.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(reinterpret_cast<const char*>(data), size);
    net::HttpRequest request;
    request.target = "/?" + text;
    if (const auto wanted = rpc::freshness_of(request); !wanted) {
        ASSERT(!wanted.error().empty());
    }
    request.target = "/";
    request.own_headers = {{"min-block", text}, {"fresh", text}};
    (void)rpc::freshness_of(request);
    (void)rpc::parse_duration_ns(text);

    const auto document = jsonrpc::parse(text);
    if (document && document->root().is_array()) {
        const jsonrpc::Params params(document->root());
        for (size_t i = 0; i < std::min<size_t>(params.size(), 4); ++i) {
            (void)rpc::trace_config(params, i);
            (void)rpc::call_trace_config(params, i);
        }
    }
    return 0;
}
