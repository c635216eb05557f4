#include <common/net/page.hpp>

#include <algorithm>

namespace otento::net {
namespace {

/// The Content-Security-Policy of all pages. It allows scripts and styles only from the page's own
/// origin.
constexpr std::string_view POLICY =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
    "connect-src 'self' ws: wss:; manifest-src 'self'; worker-src 'self'; base-uri 'none'; "
    "form-action 'none'; frame-ancestors 'none'";

}  // namespace

std::optional<HttpResponse> serve_page(std::span<const PageFile> files,
                                       const HttpRequest& request) {
    const std::string_view path =
        std::string_view(request.target).substr(0, request.target.find('?'));
    const auto file = std::ranges::find(files, path, &PageFile::path);
    // Health probes also request `/`, and they expect an empty response.
    if (file == files.end() || (path == "/" && !request.accepts_html)) {
        return std::nullopt;
    }
    HttpResponse out{.content_type = std::string(file->content_type),
                     .body = std::string(file->gzip)};
    // A file name with a dash contains a content hash, so browsers may cache the file forever.
    const bool lasting = path.find('-') != std::string_view::npos;
    out.headers = {{"Content-Encoding", "gzip"},
                   {"Cache-Control", lasting ? "max-age=31536000, immutable" : "no-cache"},
                   {"Content-Security-Policy", std::string(POLICY)},
                   {"X-Content-Type-Options", "nosniff"},
                   {"Referrer-Policy", "no-referrer"},
                   {"Vary", "Accept"}};
    return out;
}

}  // namespace otento::net
