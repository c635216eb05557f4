// Fuzzes the parsers of URLs: a client's request target, and an operator's host names and origins.
#include <ledger/config/web_names.hpp>
#include <server/rpc/dispatch/url.hpp>

#include <cstddef>
#include <cstdint>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const std::string text(data, data + size);
    static_cast<void>(rpc::is_rpc_path(text, "/rpc"));
    static_cast<void>(rpc::time_unit_of(text).has_value());
    ASSERT(text.starts_with(config::origin_of(text)));
    ASSERT(text.find(config::virtual_host_of(text)) != std::string::npos);
    return 0;
}
