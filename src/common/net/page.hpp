// Serves web pages whose files are embedded in the program by web/build.mjs.
#pragma once

#include <common/net/http.hpp>

#include <optional>
#include <span>
#include <string_view>

namespace otento::net {

struct PageFile {
    std::string_view path;
    std::string_view content_type;
    std::string_view gzip;
};

/// Returns the response for the embedded file that `request` asks for. Returns nothing if there is
/// no such file, or if a client that does not accept HTML requests "/".
[[nodiscard]] std::optional<HttpResponse> serve_page(std::span<const PageFile> files,
                                                     const HttpRequest& request);

}  // namespace otento::net
