#include <cluster/sync/join_response.hpp>
#include <cluster/sync/joiner.hpp>

#include <gtest/gtest.h>

namespace otento::sync {
namespace {

crypto::PublicKey key(uint8_t n) {
    crypto::PublicKey out;
    out.bytes.fill(n);
    return out;
}

TEST(Join, host_of_strips_the_port_and_brackets) {
    EXPECT_EQ(host_of("10.0.0.1:7100"), "10.0.0.1");
    EXPECT_EQ(host_of("[fd00::1]:7100"), "fd00::1");
}

TEST(JoinTarget, parses_addresses_and_enode_urls) {
    EXPECT_EQ(*parse_join_target("node1.example:30303"),
              (JoinTarget{.host = "node1.example", .p2p_port = 30303}));
    EXPECT_EQ(*parse_join_target("[::1]:7"), (JoinTarget{.host = "::1", .p2p_port = 7}));
    const std::string enode =
        "enode://" + std::string(128, 'a') + "@10.0.0.1:30303?discport=0&raftport=50400";
    EXPECT_EQ(*parse_join_target(enode), (JoinTarget{.host = "10.0.0.1", .p2p_port = 30303}));
    for (const char* wrong : {"", "host", ":1", "host:", "host:0", "host:70000", "host:1x"}) {
        EXPECT_FALSE(parse_join_target(wrong)) << wrong;
    }
}

TEST(JoinResponses, reveal_the_membership_only_to_members) {
    ordering::Status status;
    status.self = 4;
    status.commit_index = 9;
    status.configuration.members.push_back(
        {.id = 4,
         .voter = true,
         .address = consensus::encode_member({.raft_id = 4, .node_key = key(1), .host = "h"})});
    const consensus::MemberKeys keys{{2, key(2)}, {4, key(1)}};
    const JoinResponse member = join_response_to(key(1), status, keys);
    EXPECT_EQ(member.raft_id, 4u);
    EXPECT_EQ(member.commit_index, 9u);
    EXPECT_EQ(*raft::decode_configuration(member.configuration), status.configuration);
    EXPECT_EQ(*consensus::decode_member_keys(member.member_keys), keys);
    const JoinResponse removed = join_response_to(key(2), status, keys);
    EXPECT_EQ(removed.raft_id, 0u);
    EXPECT_TRUE(removed.removed);
    EXPECT_TRUE(removed.configuration.empty());
    EXPECT_FALSE(join_response_to(key(3), status, keys).removed);

    status.self = 5;  // The responder is not in its own member list, which may be outdated.
    EXPECT_EQ(join_response_to(key(1), status, keys).raft_id, 0u);
}

TEST(Requests, a_state_offer_names_plain_files_only) {
    const StateOffer offer{
        .handle = 5,
        .applied_index = 6,
        .bytes = 30,
        .files = {{.name = "000012.sst", .size = 10}, {.name = "CURRENT", .size = 20}}};
    const auto back = decode_state_offer(encode_state_offer(offer));
    ASSERT_TRUE(back);
    EXPECT_EQ(back->files, offer.files);
    EXPECT_EQ(back->bytes, 30u);
    for (const char* name : {"", "..", "a/b", "/etc/passwd", ".hidden"}) {
        EXPECT_FALSE(decode_state_offer(encode_state_offer({.files = {{.name = name, .size = 1}}})))
            << name;
    }
    EXPECT_FALSE(decode_state_offer(encode_state_offer(
        {.files = {{.name = "a", .size = UINT64_MAX}, {.name = "b", .size = 1}}})));
}

TEST(Requests, round_trip) {
    const auto read =
        decode_request(encode_request(ReadState{.handle = 1, .file = 2, .offset = 3, .length = 4}));
    ASSERT_TRUE(read);
    EXPECT_EQ(std::get<ReadState>(*read).offset, 3u);
    EXPECT_TRUE(std::holds_alternative<OpenState>(*decode_request(encode_request(OpenState{}))));
    const auto anchor = decode_request(encode_request(GetAnchor{.index = 8, .number = 9}));
    EXPECT_EQ(std::get<GetAnchor>(*anchor).number, 9u);
    const JoinRequest who{
        .token = {1, 2}, .address = {.raft_id = 0, .node_key = key(1), .host = "h", .p2p_port = 3}};
    const auto decoded = decode_request(encode_request(who));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(std::get<JoinRequest>(*decoded).address, who.address);
    EXPECT_EQ(std::get<JoinRequest>(*decoded).token, who.token);
    JoinResponse response;
    response.raft_id = 7;
    response.removed = true;
    response.text = "why";
    const auto back = decode_join_response(encode_join_response(response));
    ASSERT_TRUE(back);
    EXPECT_EQ(back->raft_id, 7u);
    EXPECT_TRUE(back->removed);
    EXPECT_EQ(back->text, "why");
    const HandoffRequest given{.transactions = {Bytes{1, 2}, Bytes(130'000, 3)}};
    const auto handed = decode_request(encode_request(given));
    ASSERT_TRUE(handed);
    EXPECT_EQ(std::get<HandoffRequest>(*handed).transactions, given.transactions);
    const std::vector<std::string> texts{"", "txpool is full", ""};
    EXPECT_EQ(*decode_handoff_response(encode_handoff_response(texts)), texts);
}

TEST(Requests, reject_a_handoff_over_the_count_limit) {
    const auto of = [](size_t count) {
        return HandoffRequest{.transactions = std::vector<Bytes>(count)};
    };
    EXPECT_TRUE(decode_request(encode_request(of(HANDOFF_COUNT_MAX))));
    EXPECT_FALSE(decode_request(encode_request(of(HANDOFF_COUNT_MAX + 1))));
    EXPECT_FALSE(decode_handoff_response(
        encode_handoff_response(std::vector<std::string>(HANDOFF_COUNT_MAX + 1))));
}

}  // namespace
}  // namespace otento::sync
