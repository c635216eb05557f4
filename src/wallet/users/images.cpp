#include <wallet/users/images.hpp>

#include <common/base/base64.hpp>
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>

#include <fmt/format.h>

namespace otento::users {
namespace {

/// Returns the media type that a file's first bytes show, or an empty string. SVG is not accepted,
/// because it can contain scripts.
std::string_view image_type_of(std::string_view file) {
    if (file.starts_with("\x89PNG\r\n\x1a\n")) {
        return "image/png";
    }
    if (file.starts_with("\xff\xd8\xff")) {
        return "image/jpeg";
    }
    const bool is_webp =
        file.size() >= 12 && file.starts_with("RIFF") && file.substr(8, 4) == "WEBP";
    return is_webp ? "image/webp" : "";
}

std::string decode_image(const std::string& base64) {
    const Bytes bytes = from_base64(base64).value_or(Bytes{});
    return {bytes.begin(), bytes.end()};
}

}  // namespace

Outcome<std::string> replace_image(sql::Database& database, std::string_view owner,
                                   const std::string& old_hash, const std::string& base64) {
    std::string hash;
    if (!base64.empty()) {
        const std::string file = decode_image(base64);
        const std::string_view type = image_type_of(file);
        if (type.empty() || file.size() > IMAGE_BYTES_MAX) {
            return fail(INVALID_REQUEST, msg::picture_invalid({.max = IMAGE_BYTES_MAX}));
        }
        const Hash digest = crypto::keccak256(bytes_of(fmt::format("{} {}", owner, base64)));
        hash = to_hex(BytesView(digest).first(16));
        TRY_VOID(
            database.run("INSERT INTO images(hash, media_type, content) VALUES ($1, $2, $3) ON "
                         "CONFLICT DO NOTHING",
                         {hash, std::string(type), base64}));
    }
    if (hash != old_hash) {
        TRY_VOID(database.run("DELETE FROM images WHERE hash = $1", {old_hash}));
    }
    return hash;
}

Outcome<std::optional<Image>> find_image(sql::Database& database, const std::string& hash) {
    TRY(const auto rows,
        database.run("SELECT media_type, content FROM images WHERE hash = $1", {hash}));
    if (rows.empty()) {
        return std::optional<Image>{};
    }
    return std::optional(Image{.media_type = rows[0].text("media_type"),
                               .content = decode_image(rows[0].text("content"))});
}

std::string image_url(const std::string& hash) {
    return hash.empty() ? std::string() : "/api/image?id=" + hash;
}

}  // namespace otento::users
