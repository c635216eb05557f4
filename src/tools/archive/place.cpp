#include <tools/archive/place.hpp>

#include <fmt/core.h>

namespace otento::archive {

Result<std::unique_ptr<Place>, std::string> open_place(const std::string& name,
                                                       const PlaceOptions& options) {
    if (name.starts_with("s3://")) {
        return make_s3_place(name, options);
    }
    if (name.empty() || name.find("://") != std::string::npos) {
        return Err(
            fmt::format("'{}' is no place for an archive: want a folder or "
                        "s3://BUCKET/PREFIX",
                        name));
    }
    return make_folder_place(name);
}

}  // namespace otento::archive
