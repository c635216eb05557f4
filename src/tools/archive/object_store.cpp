#include <tools/archive/object_store.hpp>

#include <fmt/core.h>

namespace otento::archive {

Result<std::unique_ptr<ObjectStore>, std::string> open_object_store(
    const std::string& name, const ObjectStoreOptions& options) {
    if (name.starts_with("s3://")) {
        return make_s3_store(name, options);
    }
    if (name.empty() || name.find("://") != std::string::npos) {
        return Err(fmt::format(
            "invalid archive location '{}': expected a directory or s3://BUCKET/PREFIX", name));
    }
    return make_directory_store(name);
}

}  // namespace otento::archive
