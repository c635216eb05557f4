#include <tools/archive/object_store.hpp>

#include <tools/archive/error_codes.hpp>

#include <fmt/core.h>

namespace otento::archive {

ToolResult<std::unique_ptr<ObjectStore>> open_object_store(const std::string& name,
                                                           const ObjectStoreOptions& options) {
    if (name.starts_with("s3://")) {
        return with_code(ARCHIVE_LOCATION_INVALID, make_s3_store(name, options));
    }
    if (name.empty() || name.find("://") != std::string::npos) {
        return tool_failure(
            ARCHIVE_LOCATION_INVALID,
            fmt::format("invalid archive location '{}': expected a directory or s3://BUCKET/PREFIX",
                        name));
    }
    return make_directory_store(name);
}

}  // namespace otento::archive
