// Feeds arbitrary bytes to the wallet's parsers of SCIM filters, paths, resources and operations.
#include <common/base/assert.hpp>
#include <wallet/directory/scim_patch.hpp>

#include <cstdint>

namespace {

using namespace otento;
using namespace otento::directory;

Resource parse_user(const std::string& json) {
    const auto document = jsonrpc::parse(json);
    return read_resource(USER_TYPE, document.value().root()).value();
}

/// Checks that a user that the wallet accepts can be stored and read again unchanged.
void check_round_trip(const ScimResult<Resource>& user) {
    if (user) {
        jsonrpc::Writer out;
        write_resource(out, *user, {});
        ASSERT(parse_user(out.take()).values == user->values);
    }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    static const Resource USER = parse_user(
        R"({"userName":"a","name":{"givenName":"A"},"emails":[{"type":"work","value":"a@x"}]})");
    const std::string text(reinterpret_cast<const char*>(data), size);
    if (const auto filter = parse_filter(text)) {
        static_cast<void>(check_filter(USER_TYPE, *filter).has_value());
        static_cast<void>(matches(USER, *filter));
    }
    if (const auto path = parse_patch_path(text)) {
        static_cast<void>(expand_path(GROUP_TYPE, path->attribute));
    }
    if (const auto body = jsonrpc::parse(text)) {
        check_round_trip(read_resource(USER_TYPE, body->root()));
        if (const auto operations = read_patch(USER_TYPE, body->root())) {
            check_round_trip(apply_patch(USER, *operations));
        }
    }
    return 0;
}
