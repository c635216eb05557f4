#include <ledger/config/command_line.hpp>
#include <ledger/config/web_names.hpp>

#include <gtest/gtest.h>

namespace otento::config {
namespace {

TEST(WebNames, a_virtual_host_loses_its_scheme_port_and_path) {
    for (const char* entry : {"node.jp", "node.jp:8545", "http://node.jp", "wss://node.jp:1/a:b"}) {
        EXPECT_EQ(virtual_host_of(entry), "node.jp") << entry;
    }
    EXPECT_EQ(virtual_host_of("*"), "*");
    EXPECT_EQ(virtual_host_of("::1"), "::1");
}

TEST(WebNames, an_origin_loses_its_path_and_default_port) {
    EXPECT_EQ(origin_of("https://app.jp/"), "https://app.jp");
    EXPECT_EQ(origin_of("https://app.jp:443/page?x"), "https://app.jp");
    EXPECT_EQ(origin_of("http://app.jp:80"), "http://app.jp");
    for (const char* entry : {"*", "https://*.app.jp", "http://app.jp:443", "https://app.jp:80"}) {
        EXPECT_EQ(origin_of(entry), entry);
    }
}

TEST(WebNames, entries_that_can_match_nothing_are_reported) {
    const auto line = parse_command_line(std::vector<std::string>{
        "--http.corsdomain", "app.jp,*.app.jp,http://app.jp/", "--http.vhosts", "*.jp,a.jp:1"});
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->options.http.origins.back(), "http://app.jp");
    EXPECT_EQ(line->options.http_virtual_hosts.back(), "a.jp");
    ASSERT_EQ(line->notices.size(), 2u);
    EXPECT_TRUE(line->notices[0].starts_with("--http.corsdomain: app.jp matches no web page"));
    EXPECT_TRUE(line->notices[1].starts_with("--http.vhosts: *.jp matches no host"));
}

}  // namespace
}  // namespace otento::config
