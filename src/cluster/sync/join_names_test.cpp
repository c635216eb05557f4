#include <cluster/sync/join_names.hpp>
#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

using Targets = std::vector<JoinTarget>;

TEST(JoinNames, resolve_literal_addresses_and_dns_names) {
    const auto names = JoinNames::parse({"node1.example:7, dns:localhost:9", "dns:localhost"});
    ASSERT_TRUE(names);
    const Targets found = names->resolve().targets;
    const auto has = [&found](const JoinTarget& target) {
        return std::ranges::find(found, target) != found.end();
    };
    EXPECT_TRUE(has({.host = "node1.example", .p2p_port = 7}));
    EXPECT_TRUE(has({.host = "127.0.0.1", .p2p_port = 9}) || has({.host = "::1", .p2p_port = 9}));
    EXPECT_TRUE(has({.host = "127.0.0.1", .p2p_port = 30303}) ||
                has({.host = "::1", .p2p_port = 30303}));
}

TEST(JoinNames, of_a_file_are_read_each_time) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/members";
    const auto names = JoinNames::parse({"file:" + path});
    ASSERT_TRUE(names);
    EXPECT_NE(names->resolve().problem.find(path), std::string::npos) << "it may come later";
    ASSERT_TRUE(text::write_text_file(path, "# ours\r\n a:1 \r\n\r\n[::1]:2\r\na:1", false));
    EXPECT_EQ(names->resolve().targets,
              (Targets{{.host = "a", .p2p_port = 1}, {.host = "::1", .p2p_port = 2}}));
    ASSERT_TRUE(text::write_text_file(path, "b:3", false));
    EXPECT_EQ(names->resolve().targets, (Targets{{.host = "b", .p2p_port = 3}}));
}

TEST(JoinNames, with_invalid_syntax_are_rejected_when_parsed) {
    for (const char* wrong : {"host", "host:x", "host:70000", "dns:", "dns:a:b", "srv:"}) {
        EXPECT_FALSE(JoinNames::parse({wrong})) << wrong;
    }
}

}  // namespace
}  // namespace otento::sync
