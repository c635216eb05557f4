// Web pages whose files are part of the program: web/build.mjs packs them.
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

/// @return  Empty: nothing of the page is there, or a program asks and not a browser.
[[nodiscard]] std::optional<HttpResponse> serve_page(std::span<const PageFile> files,
                                                     const HttpRequest& request);

}  // namespace otento::net
