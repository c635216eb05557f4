#include <common/cli/value_kind.hpp>

#include <gtest/gtest.h>

#include <cstdlib>
#include <filesystem>

namespace otento::cli {
namespace {

/// Returns the normalised value, or "error: " followed by the reason.
std::string clean(ValueKind kind, std::string_view typed) {
    const auto cleaned = clean_value(kind, typed);
    return cleaned ? cleaned->text : "error: " + cleaned.error();
}

TEST(ValueKind, stray_spaces_and_quotes_are_removed_from_every_kind) {
    struct Case {
        ValueKind kind;
        std::string_view meant;
    };
    for (const Case& each :
         {Case{ValueKind::toggle, "true"}, Case{ValueKind::text, "node 1"},
          Case{ValueKind::word, "prague"}, Case{ValueKind::words, "eth,net"},
          Case{ValueKind::path, "no-such/data"}, Case{ValueKind::paths, "no-such/a,no-such/b"},
          Case{ValueKind::host, "node1.example"}, Case{ValueKind::port, "8545"},
          Case{ValueKind::number, "1337"}, Case{ValueKind::milliseconds, "50"},
          Case{ValueKind::seconds, "5"}, Case{ValueKind::seconds, "1h30m"},
          Case{ValueKind::megabytes, "1024"}, Case{ValueKind::bytes, "4096"},
          Case{ValueKind::ether, "0.5"}, Case{ValueKind::decimal, "0.5"},
          Case{ValueKind::accounts, "0,1"}}) {
        const std::string meant(each.meant);
        for (const std::string& typed :
             {meant, meant + "\r", " " + meant + " \t", "\u3000" + meant + "\u00a0\r\n",
              "\"" + meant + "\"", "'" + meant + "'\r", "“" + meant + "”", "\ufeff" + meant,
              "\" '" + meant + "' \""}) {
            EXPECT_EQ(clean(each.kind, typed), meant) << typed;
        }
    }
    EXPECT_EQ(clean(ValueKind::script, "\"a\"\r"), "\"a\"\r") << "a script is taken as it is";
}

TEST(ValueKind, full_width_characters_are_ascii_where_only_ascii_means_something) {
    EXPECT_EQ(clean(ValueKind::port, "８５４５"), "8545");
    EXPECT_EQ(clean(ValueKind::host, "１２７。０．０．１"), "127.0.0.1");
    EXPECT_EQ(clean(ValueKind::host, "ノード１"), "ノード1");
    EXPECT_EQ(clean(ValueKind::words, "ｅｔｈ，ｎｅｔ、raft"), "eth,net,raft");
    EXPECT_EQ(clean(ValueKind::toggle, "ｔｒｕｅ"), "true");
    EXPECT_EQ(clean(ValueKind::path, "資料／１"), "資料／１") << "a name is a name";
    EXPECT_EQ(clean(ValueKind::text, "第１号"), "第１号");
}

TEST(ValueKind, case_is_ignored_except_in_free_text) {
    EXPECT_EQ(clean(ValueKind::words, "ETH,Net"), "eth,net");
    EXPECT_EQ(clean(ValueKind::host, "Node1.EXAMPLE"), "node1.example");
    EXPECT_EQ(clean(ValueKind::toggle, "YES"), "true");
    EXPECT_EQ(clean(ValueKind::toggle, "Off"), "false");
    EXPECT_EQ(clean(ValueKind::number, "0X1F"), "0x1f");
    EXPECT_EQ(clean(ValueKind::path, "No-Such/Data"), "No-Such/Data");
    EXPECT_EQ(clean(ValueKind::text, "Node"), "Node");
}

TEST(ValueKind, lists_accept_yaml_and_json_punctuation) {
    EXPECT_EQ(clean(ValueKind::words, R"(["eth", "net","raft"])"), "eth,net,raft");
    EXPECT_EQ(clean(ValueKind::words, "eth net;raft,,"), "eth,net,raft");
    EXPECT_EQ(clean(ValueKind::words, ""), "");
    EXPECT_EQ(clean(ValueKind::words, "*"), "*");
}

TEST(ValueKind, a_host_is_a_name_or_an_address) {
    for (const std::string_view host :
         {"", "localhost", "10.0.0.1", "127.1", "::1", "fe80::1%eth0", "node_1", "a-b.example."}) {
        EXPECT_EQ(clean(ValueKind::host, host), host);
    }
    EXPECT_EQ(clean(ValueKind::host, "[::1]"), "::1");
    EXPECT_EQ(clean(ValueKind::host, "http://127.0.0.1/"), "127.0.0.1");
    EXPECT_EQ(
        clean(ValueKind::host, "127.0.0.1:21000"),
        "error: must be a host without a port, such as 127.0.0.1; set the port with its own flag");
    EXPECT_EQ(clean(ValueKind::host, "https://[::1]:8545/x"),
              "error: must be a host without a port, such as ::1; set the port with its own flag");
    EXPECT_EQ(clean(ValueKind::host, "*"),
              "error: must be a host name or IP address; to listen on all addresses, use 0.0.0.0 "
              "instead of *");
    for (const std::string_view none :
         {"a b", "a/b", "user@host", "256.1.1.1", "1.2.3.4.5", "1:2:3", "a,b", "a\x1b[2J", "://"}) {
        EXPECT_TRUE(clean(ValueKind::host, none).starts_with("error: ")) << none;
    }
}

TEST(ValueKind, thousands_separators_are_rejected_with_the_plain_number) {
    EXPECT_EQ(clean(ValueKind::port, "21,000"),
              "error: must be a number without separators, written as 21000");
    for (const std::string_view typed :
         {"1,000,000", "1.000.000", "1 000 000", "1'000'000", "1_000_000", "１，０００，０００",
          "1\u00a0000\u00a0000"}) {
        EXPECT_EQ(clean(ValueKind::number, typed),
                  "error: must be a number without separators, written as 1000000")
            << typed;
    }
    EXPECT_TRUE(
        clean(ValueKind::megabytes, "1,024").ends_with("without separators, written as 1024"));
    EXPECT_EQ(clean(ValueKind::ether, "1.000"), "1.000");
    EXPECT_EQ(clean(ValueKind::seconds, "0.125"), "0.125");
    EXPECT_EQ(clean(ValueKind::port, ":8545"), "8545");
    EXPECT_EQ(clean(ValueKind::port, "0.0.0.0:8545"),
              "error: must be a port without a host, such as 8545; set the host with its own flag");
}

TEST(ValueKind, accounts_are_addresses_or_keystore_indexes) {
    const std::string address = "0xed9d02e382b34818e88b88a309c7fe71e65f419d";
    EXPECT_EQ(clean(ValueKind::accounts, "0, 1," + address), "0,1," + address);
    EXPECT_EQ(clean(ValueKind::accounts, address.substr(2)), address.substr(2));
    EXPECT_EQ(clean(ValueKind::accounts, ""), "");
    EXPECT_TRUE(
        clean(ValueKind::accounts, "0,alice").starts_with("error: \"alice\" must be an address"));
    EXPECT_TRUE(clean(ValueKind::accounts, address + "0").starts_with("error: "));
}

TEST(ValueKind, paths_are_read_as_geth_reads_them) {
    const char* const home = std::getenv("HOME");
    setenv("OTENTO_TEST_DATA", "no-such/folder", 1);
    unsetenv("OTENTO_TEST_NONE");
    EXPECT_EQ(clean(ValueKind::path, "~/no-such-data"),
              (home != nullptr ? std::string(home) : "~") + "/no-such-data");
    EXPECT_EQ(clean(ValueKind::path, "$OTENTO_TEST_DATA/node1"), "no-such/folder/node1");
    EXPECT_EQ(clean(ValueKind::path, "${OTENTO_TEST_DATA}1"), "no-such/folder1");
    EXPECT_EQ(clean(ValueKind::path, "file:///no-such/plugins.json"), "/no-such/plugins.json");
    EXPECT_EQ(clean(ValueKind::path, "$OTENTO_TEST_NONE/x"),
              "error: the environment variable OTENTO_TEST_NONE is not set");
    for (const std::string_view plain :
         {"", "-", "a~b", "cost$", "cost$5", "a/${b", "日本/データ", "http://user:$x@host"}) {
        EXPECT_EQ(clean(ValueKind::path, plain), plain);
    }
    EXPECT_EQ(clean(ValueKind::path, "no-such/a\nb"), "error: must not contain control characters");
}

TEST(ValueKind, a_path_that_exists_as_typed_is_kept_unchanged) {
    std::string folder = std::filesystem::temp_directory_path() / "otento_cli_XXXXXX";
    ASSERT_NE(::mkdtemp(folder.data()), nullptr);
    const std::string odd = folder + "/data\r";
    EXPECT_EQ(clean(ValueKind::path, odd), folder + "/data");
    ASSERT_TRUE(std::filesystem::create_directory(odd));
    const auto taken = clean_value(ValueKind::path, odd);
    std::filesystem::remove_all(folder);
    ASSERT_TRUE(taken);
    EXPECT_EQ(taken->text, odd);
    EXPECT_NE(taken->notice.find("data\\r\" seems to contain stray characters"), std::string::npos);
    EXPECT_EQ(taken->notice.find('\r'), std::string::npos);
}

}  // namespace
}  // namespace otento::cli
