#include <common/net/fetch.hpp>
#include <common/net/http.hpp>

#include <gtest/gtest.h>

namespace otento::net {
namespace {

TEST(Fetch, returns_the_document_or_an_error) {
    HttpOptions options;
    options.port = 0;
    const auto server =
        *HttpServer::start(options, [](const HttpRequest& request, const HttpRespond& respond) {
            const bool known = request.target == "/keys";
            respond({.status = known ? 200u : 404u, .body = request.method + " ok"});
        });
    const std::string root = "http://127.0.0.1:" + std::to_string(server->port());
    EXPECT_EQ(fetch(root + "/keys").value(), "GET ok");
    EXPECT_EQ(fetch(root + "/other").error(), root + "/other: HTTP status 404");
    EXPECT_EQ(fetch(root + "/keys", {.bytes_max = 3}).error(),
              root + "/keys: the response exceeds the limit of 3 bytes");
    EXPECT_FALSE(fetch("file:///etc/hostname"));
}

}  // namespace
}  // namespace otento::net
