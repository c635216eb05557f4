#include <wallet/api/uploads.hpp>

#include <common/base/base64.hpp>

namespace otento::api {

Outcome<table::File> Upload::file(Bytes& buffer) const {
    if (table.has_value() == base64.has_value()) {
        return fail(INVALID_REQUEST, msg::table_or_file_required());
    }
    auto bytes = from_base64(base64.value_or(""));
    if (!bytes) {
        return fail(INVALID_REQUEST, msg::file_not_base64());
    }
    buffer = *std::move(bytes);
    return table::File{
        .bytes = table ? *table : as_text(buffer), .encoding = encoding, .sheet = sheet};
}

}  // namespace otento::api
