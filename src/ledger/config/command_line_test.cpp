#include <ledger/config/command_line.hpp>

#include <common/text/testing/temporary_folder.hpp>
#include <common/text/text_file.hpp>

#include <gtest/gtest.h>

#include <sstream>

namespace otento::config {
namespace {

/// Splits `line` at spaces, as a shell would, and parses it.
Result<CommandLine, Error> parse_line(const std::string& line) {
    std::vector<std::string> args;
    std::istringstream in(line);
    for (std::string word; in >> word;) {
        args.push_back(word);
    }
    return parse_command_line(args);
}

std::string line_error(const std::string& line) {
    const auto parsed = parse_line(line);
    return parsed ? "none" : parsed.error().message;
}

TEST(CommandLine, start_line_of_a_quorum_node) {
    const auto line = parse_line(
        "--datadir /data/D --nodiscover --verbosity 4 --networkid 10 --syncmode full --raft "
        "--raftport 50411 "
        "--raftblocktime 75 --rpc --rpcaddr 0.0.0.0 --rpcport 22000 "
        "--rpcapi admin,eth,debug,net,txpool,personal,web3,raft --emitcheckpoints --port 21000 "
        "--unlock 0,1 --password passwords.txt --permissioned --nousb");
    ASSERT_TRUE(line) << line.error().message;
    const auto& options = line->options;
    EXPECT_EQ(options.datadir, "/data/D");
    EXPECT_EQ(options.verbosity, 4);
    EXPECT_EQ(options.network_id, 10u);
    EXPECT_EQ(options.raft_port, 50411);
    EXPECT_EQ(options.block_time_ms, 75u);
    EXPECT_TRUE(options.http.enabled);
    EXPECT_FALSE(options.ws.enabled);
    EXPECT_EQ(options.http.host, "0.0.0.0");
    EXPECT_EQ(options.http.port, 22000);
    EXPECT_EQ(options.http.modules,
              (std::vector<std::string>{"admin", "eth", "debug", "net", "txpool", "personal",
                                        "web3", "raft"}));
    EXPECT_TRUE(options.emit_checkpoints);
    EXPECT_EQ(options.p2p_port, 21000);
    EXPECT_EQ(options.unlock, (std::vector<std::string>{"0", "1"}));
    EXPECT_TRUE(options.permissioned);
    EXPECT_TRUE(line->positional.empty());
    // There is one notice for each ignored flag: nodiscover, syncmode and nousb.
    EXPECT_EQ(line->notices.size(), 3u);
}

TEST(CommandLine, modern_spellings_are_the_same_flags) {
    const auto line = parse_line(
        "-http -http.addr=::1 --http.port=1 --http.api eth --http.vhosts=* "
        "--http.corsdomain=http://a,http://b -ws --ws.port 2 --miner.gaslimit 0x10 "
        "--miner.gastarget 7 --history 128 --log.file x.log");
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_TRUE(line->options.http.enabled);
    EXPECT_EQ(line->options.http.host, "::1");
    EXPECT_EQ(line->options.http.port, 1);
    EXPECT_EQ(line->options.http_virtual_hosts, std::vector<std::string>{"*"});
    EXPECT_EQ(line->options.http.origins, (std::vector<std::string>{"http://a", "http://b"}));
    EXPECT_EQ(line->options.ws.port, 2);
    EXPECT_EQ(line->options.gas_limit_ceiling, 16u);
    EXPECT_EQ(line->options.gas_limit_floor, 7u);
    EXPECT_EQ(line->options.history_blocks, 128u);
    EXPECT_TRUE(line->options.ws.enabled);
    EXPECT_TRUE(line->notices.empty());
}

TEST(CommandLine, switches_take_no_second_word) {
    const auto line = parse_line("--rpc import no --emitcheckpoints=false -- --rpcport 1");
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_TRUE(line->options.http.enabled);
    EXPECT_FALSE(line->options.emit_checkpoints);
    EXPECT_EQ(line->positional, (std::vector<std::string>{"no", "--rpcport", "1"}));
    EXPECT_EQ(line_error("--rpc false"),
              "unexpected argument \"false\": give a boolean flag its value with an equals sign, "
              "as in --flag=false");
}

TEST(CommandLine, later_flags_win_and_conflicting_values_give_a_notice) {
    const auto line = parse_line("--rpcport 1 --http.port 2 --http --http --join a:1 --join b:2");
    ASSERT_TRUE(line);
    EXPECT_EQ(line->options.http.port, 2);
    EXPECT_EQ(line->options.join, (std::vector<std::string>{"a:1", "b:2"}));
    EXPECT_EQ(line->notices, std::vector<std::string>{
                                 "--http.port is given twice: using \"2\" and ignoring \"1\""});
}

TEST(CommandLine, a_port_that_browsers_block_gives_a_notice) {
    const auto line = parse_line("--http.port 10080 --ws.port 10081");
    ASSERT_TRUE(line);
    ASSERT_EQ(line->notices.size(), 1U);
    EXPECT_TRUE(line->notices[0].starts_with("--http.port 10080: browsers")) << line->notices[0];
}

TEST(CommandLine, messages_never_contain_secrets) {
    const auto line = parse_line("--join-token first --join-token second");
    ASSERT_TRUE(line);
    EXPECT_EQ(line->options.join_token, "second");
    EXPECT_EQ(line->notices,
              std::vector<std::string>{"--join-token is given twice: using the last value"});
    const std::vector<std::string> words{"--accept-join-token", "sec\x1bret"};
    EXPECT_EQ(parse_command_line(words).error().message,
              "invalid value for --accept-join-token: must not contain control characters");
}

TEST(CommandLine, unknown_flags_suggest_the_nearest) {
    EXPECT_EQ(line_error("--raftprot 1"), "unknown flag --raftprot; did you mean --raftport?");
    EXPECT_EQ(line_error("-htp"), "unknown flag -htp; did you mean --http?");
    EXPECT_EQ(line_error("--xqzwvkyjjj=1"), "unknown flag --xqzwvkyjjj");
    EXPECT_EQ(line_error("--" + std::string(100'000, 'a')),
              "unknown flag --" + std::string(100'000, 'a'));
}

TEST(CommandLine, wrong_values_name_the_flag) {
    EXPECT_EQ(line_error("--rpcport"), "flag needs an argument: --rpcport PORT");
    EXPECT_EQ(line_error("--datadir --http"),
              "flag needs an argument: --datadir PATH; --http is a flag");
    EXPECT_EQ(line_error("--rpcport 65536"),
              "invalid value \"65536\" for --rpcport: must be a number from 0 to 65535");
    EXPECT_EQ(line_error("--rpcport="),
              "invalid value \"\" for --rpcport: must be a number from 0 to 65535");
    EXPECT_EQ(line_error("--raftblocktime fast"),
              "invalid value \"fast\" for --raftblocktime: must be a number of milliseconds, or a "
              "duration such as 5s");
    EXPECT_EQ(
        line_error("--cache 1.5GB"),
        "invalid value \"1.5GB\" for --cache: must be a number of megabytes, or a size such as "
        "2GB");
    EXPECT_EQ(line_error("--raftblocktime 4294967296"),
              "invalid value \"4294967296\" for --raftblocktime: must be a number from 0 to "
              "4294967295");
    EXPECT_EQ(line_error("--acknowledge.copies 2"),
              "invalid value \"2\" for --acknowledge.copies: must be 0 or 1");
    EXPECT_EQ(line_error("--acknowledge.copies 0"), "none");
    EXPECT_EQ(line_error("--rpc=maybe"),
              "invalid value \"maybe\" for --rpc: must be true or false");
    EXPECT_EQ(line_error("--networkid 1"),
              "invalid value \"1\" for --networkid: Cannot have chain id or network id as 1.");
    EXPECT_EQ(line_error("--raft=false"),
              "invalid value \"false\" for --raft: Raft cannot be disabled with this flag; omit "
              "the flag or set it to true");
    EXPECT_EQ(line_error("--testnet"),
              "--testnet is not supported: Otento runs private networks only; initialise it with "
              "your own genesis file");
}

TEST(CommandLine, file_is_read_first_wherever_its_flag_stands) {
    const text::testing::TemporaryFolder folder;
    const std::string path = folder.path() + "/node.toml";
    ASSERT_TRUE(text::write_text_file(path, "networkid = 5\nport = 7\n", false));
    const auto line = parse_line("--networkid 6 --config " + path);
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->options.network_id, 6u);
    EXPECT_EQ(line->options.p2p_port, 7);
    EXPECT_FALSE(parse_line("--config " + folder.path() + "/absent"));
}

/// Parses `words` exactly as given, without splitting them at spaces.
Result<CommandLine, Error> parse_words(const std::vector<std::string>& words) {
    return parse_command_line(words);
}

TEST(CommandLine, words_of_windows_scripts_are_understood_wherever_they_stand) {
    const auto line = parse_words({"init\r", "no-such.json\r", "--datadir", "./no-such\r",
                                   "--http\r", "--http.port=1\r", "--permissioned=true\r"});
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->command, find_subcommand("init"));
    EXPECT_EQ(line->positional, std::vector<std::string>{"no-such.json"});
    EXPECT_EQ(line->options.datadir, "./no-such");
    EXPECT_TRUE(line->options.http.enabled);
    EXPECT_EQ(line->options.http.port, 1);
    EXPECT_TRUE(line->options.permissioned);
    EXPECT_TRUE(line->notices.empty());
}

TEST(CommandLine, an_empty_path_gives_a_notice) {
    const auto line = parse_words({"--datadir", "", "--http.corsdomain", ""});
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->notices,
              std::vector<std::string>{
                  "--datadir: the value is empty; check whether a shell variable is unset"});
}

TEST(CommandLine, a_line_that_windows_cut_off_does_not_start) {
    const auto line = parse_words({"--datadir", "d", "--http", "\r"});
    ASSERT_FALSE(line);
    EXPECT_TRUE(line.error().message.starts_with(
        "unexpected argument \"\\r\": the script has Windows line endings"));
}

TEST(CommandLine, flags_are_understood_as_documents_and_lists_write_them) {
    const auto line = parse_words({"--http.port 1", "—http", "－－ｐｏｒｔ", "２", "--NETWORKID",
                                   "3", "---raftport", "4", "--identity=a b", "--raftblocktime",
                                   "=", "75ms", "", "--cache", "2GB"});
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->options.http.port, 1);
    EXPECT_TRUE(line->options.http.enabled);
    EXPECT_EQ(line->options.p2p_port, 2);
    EXPECT_EQ(line->options.network_id, 3u);
    EXPECT_EQ(line->options.raft_port, 4);
    EXPECT_EQ(line->options.identity, "a b");
    EXPECT_EQ(line->options.block_time_ms, 75u);
    EXPECT_EQ(line->options.cache_mb, 2048u);
    EXPECT_TRUE(line->positional.empty());
    EXPECT_EQ(parse_words({"--http --http.port 1"}).error().message,
              "--http and \"--http.port 1\" were passed as one argument: remove the quotes around "
              "the flags");
}

TEST(CommandLine, a_subcommand_may_come_before_between_or_after_flags) {
    for (const char* text : {"import --rules q1818 --datadir D a b",
                             "--rules q1818 import a b "
                             "--datadir D",
                             "--datadir D --rules=q1818 IMPORT a b"}) {
        const auto line = parse_line(text);
        ASSERT_TRUE(line) << text << ": " << line.error().message;
        ASSERT_EQ(line->command, find_subcommand("import")) << text;
        EXPECT_EQ(line->tool.rules, "q1818");
        EXPECT_EQ(line->options.datadir, "D");
        EXPECT_EQ(line->positional, (std::vector<std::string>{"a", "b"}));
    }
    EXPECT_EQ(parse_line("bench block --kind native")->command, find_subcommand("bench block"));
    EXPECT_EQ(parse_line("--datadir D")->command, find_subcommand(""));
    EXPECT_EQ(line_error("nothing import"), "unknown subcommand \"nothing\"; see otento --help");
    const std::vector<std::string> endpoint{"127.0.0.1:8545"};
    EXPECT_EQ(parse_command_line(endpoint, "attach")->command, find_subcommand("attach"));
}

TEST(CommandLine, a_flag_of_another_subcommand_names_that_subcommand) {
    EXPECT_EQ(
        line_error("--rules auto"),
        "unknown flag --rules for 'otento'; that flag is an option of the command 'otento import'");
    EXPECT_EQ(
        line_error("devnet --http"),
        "unknown flag --http for 'otento devnet'; that flag is an option of the command 'otento'");
    EXPECT_EQ(line_error("import --polll 5"), "unknown flag --polll");
    EXPECT_EQ(line_error("follow --polll 5"), "unknown flag --polll; did you mean --poll?");
}

TEST(CommandLine, devnet_members_need_valid_ports) {
    const auto line = parse_line("devnet --dir no-such --node 127.0.0.1:1:2 --node [::1]:3:4");
    ASSERT_TRUE(line) << line.error().message;
    ASSERT_EQ(line->tool.members.size(), 2u);
    EXPECT_EQ(line->tool.members[0].raft_port, 2);
    EXPECT_EQ(line->tool.members[1].host, "::1");
    EXPECT_EQ(line->tool.members[1].p2p_port, 3);
    EXPECT_EQ(
        line_error("devnet --node 127.0.0.1:21,000:50400"),
        "invalid value \"127.0.0.1:21,000:50400\" for --node: 21,000 must be a number without "
        "separators, written as 21000");
    EXPECT_EQ(
        line_error("devnet --node 127.0.0.1:21000:50400x"),
        "invalid value \"127.0.0.1:21000:50400x\" for --node: 50400x must be a number from 0 to "
        "65535");
    EXPECT_EQ(line_error("devnet --node 127.0.0.1:0:5"),
              "invalid value \"127.0.0.1:0:5\" for --node: a member's peer port and Raft port must "
              "not be 0, because other members connect to them");
    EXPECT_EQ(line_error("devnet --node 127.0.0.1:5"),
              "invalid value \"127.0.0.1:5\" for --node: must be HOST:P2PPORT:RAFTPORT");
}

TEST(CommandLine, unsupported_geth_subcommands_name_the_alternative) {
    EXPECT_EQ(
        line_error("dumpconfig"),
        "otento dumpconfig: not supported; --config can read a file written by 'geth dumpconfig'");
    EXPECT_EQ(line_error("--datadir D account"),
              "otento account: needs a subcommand: account new, account list, account import or "
              "account update");
    EXPECT_EQ(parse_line("--datadir D account new")->command, find_subcommand("account new"));
}

TEST(CommandLine, arguments_may_be_numbers_of_blocks_or_files) {
    const auto line = parse_line("--datadir D export F 3 0x10");
    ASSERT_TRUE(line) << line.error().message;
    EXPECT_EQ(line->positional[0], "F");
    EXPECT_EQ(line->tool.first_block, 3u);
    EXPECT_EQ(line->tool.last_block, 16u);
    EXPECT_EQ(line_error("--datadir D export F 3"),
              "missing argument LAST; usage: otento export --datadir DIR FILE [FIRST LAST]");
    EXPECT_EQ(parse_line("bench evm --vectors a b,c")->tool.bench.vectors,
              (std::vector<std::string>{"a", "b,c"}));
}

TEST(CommandLine, help_and_version_work_despite_invalid_values) {
    EXPECT_TRUE(parse_line("import --help --rules")->help);
    EXPECT_TRUE(parse_line("--http.port x --multitenancy -h")->help);
    EXPECT_TRUE(parse_line("--version")->version);
    EXPECT_FALSE(parse_line("--nonsense --help"));
}

}  // namespace
}  // namespace otento::config
