// Stores the pictures that users upload.
#pragma once

#include <wallet/messages/error.hpp>
#include <wallet/sql/database.hpp>

#include <optional>

namespace otento::users {

/// The size limit of a picture. Its base64 form fits into the request of any user.
inline constexpr size_t IMAGE_BYTES_MAX = 45'000;

struct Image {
    std::string media_type{};
    std::string content{};
};

/// Replaces the picture `old_hash`, which may be empty, with a PNG, JPEG or WebP file in base64.
/// Returns the new picture's hash, or an empty string if `base64` is empty.
/// @param owner  Names what the picture belongs to, so that two owners never share a row.
[[nodiscard]] Outcome<std::string> replace_image(sql::Database& database, std::string_view owner,
                                                 const std::string& old_hash,
                                                 const std::string& base64);
[[nodiscard]] Outcome<std::optional<Image>> find_image(sql::Database& database,
                                                       const std::string& hash);
/// Returns the path at which the API serves a picture, or an empty string for an empty hash.
[[nodiscard]] std::string image_url(const std::string& hash);

}  // namespace otento::users
