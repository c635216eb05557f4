#include <cluster/p2p/hello.hpp>
#include <cluster/p2p/log_limit.hpp>

#include <gtest/gtest.h>
#include <common/base/rlp.hpp>

namespace otento::p2p {
namespace {

const Hello OURS{.version = PROTOCOL_VERSION,
                 .network_id = 1337,
                 .genesis_hash = Hash::right_aligned(Bytes{1, 2, 3}),
                 .raft_id = 2,
                 .lane = Lane::raft_bulk,
                 .instance = 0x1234567890abcdef,
                 .birth = 0xfedcba};

TEST(Hello, comes_back_as_it_was_sent) {
    const auto decoded = decode_hello(encode_hello(OURS));
    ASSERT_TRUE(decoded.has_value());
    EXPECT_EQ(*decoded, OURS);
}

TEST(Hello, every_truncation_and_extension_is_malformed) {
    const Bytes encoded = encode_hello(OURS);
    for (size_t size = 0; size < encoded.size(); ++size) {
        EXPECT_FALSE(decode_hello(BytesView(encoded).first(size)).has_value()) << size;
    }
    Bytes longer = encoded;
    longer.push_back(0);
    EXPECT_EQ(decode_hello(longer).error(), Refusal::malformed);
}

TEST(Hello, other_version_is_told_apart_whatever_follows) {
    rlp::Writer out;
    out.begin_list().uint(PROTOCOL_VERSION + 1).string(bytes_of("future")).end_list();
    EXPECT_EQ(decode_hello(out.take()).error(), Refusal::version);
}

TEST(Hello, unknown_lane_is_malformed) {
    Hello hello = OURS;
    hello.lane = static_cast<Lane>(LANE_COUNT + 1);
    EXPECT_EQ(decode_hello(encode_hello(hello)).error(), Refusal::malformed);
}

TEST(Hello, each_difference_has_its_own_reason) {
    const auto verdict = [](auto change) {
        Hello theirs = OURS;
        theirs.raft_id = 5;
        change(theirs);
        const auto result = check_hello(theirs, OURS, 5);
        return result ? std::string_view("accepted") : to_string(result.error());
    };
    EXPECT_EQ(verdict([](Hello&) {}), "accepted");
    EXPECT_EQ(verdict([](Hello& h) { h.version = 2; }), "protocol version mismatch");
    EXPECT_EQ(verdict([](Hello& h) { h.network_id = 1; }), "network id mismatch");
    EXPECT_EQ(verdict([](Hello& h) { h.genesis_hash[0] ^= 1; }), "genesis block mismatch");
    EXPECT_EQ(verdict([](Hello& h) { h.raft_id = 4; }),
              "the connecting node's raft id does not belong to the node key that it presented");
    EXPECT_EQ(verdict([](Hello& h) { h.lane = Lane::p2p; }),
              "wrong port: the p2p and raft ports are mixed up");
}

TEST(Refusal, comes_back_and_unknown_reasons_are_malformed) {
    EXPECT_EQ(decode_refusal(encode_refusal(Refusal::genesis)), Refusal::genesis);
    EXPECT_EQ(decode_refusal(encode_refusal(static_cast<Refusal>(99))), Refusal::malformed);
    EXPECT_EQ(decode_refusal({}), Refusal::malformed);
}

TEST(News, comes_back_and_less_is_none) {
    const News news{.unix_ms = 1'700'000'000'000,
                    .missing_blocks = 300,
                    .understands = 1,
                    .awaited_block = 8,
                    .blocks = 9,
                    .applied_index = 10,
                    .halted = true,
                    .receipt_block = 11,
                    .receipt_age_ms = 12,
                    .poll_age_ms = 13};
    const Bytes encoded = encode_news(news);
    EXPECT_EQ(decode_news(encoded), news);
    for (size_t size = 0; size < encoded.size(); ++size) {
        EXPECT_FALSE(decode_news(BytesView(encoded).first(size))) << size;
    }
}

TEST(News, of_other_releases_are_understood) {
    const News first{.unix_ms = 5, .missing_blocks = 6};
    EXPECT_EQ(decode_news(Bytes{0xc2, 5, 6}), first);
    const News second{.unix_ms = 5, .missing_blocks = 6, .understands = 1};
    EXPECT_EQ(decode_news(Bytes{0xc3, 5, 6, 1}), second);
    Bytes later = encode_news(second);
    ++later[1];  // The length of the list, which has more than 55 bytes.
    later.push_back(7);
    EXPECT_EQ(decode_news(later), second) << "what a later one adds is skipped";
}

TEST(LogLimit, lets_a_burst_through_and_tells_what_it_held_back) {
    LogLimit limit;
    const uint64_t start_ms = 50'000;
    for (uint32_t i = 0; i < LogLimit::BURST; ++i) {
        EXPECT_EQ(limit.admit(start_ms), 0u);
    }
    EXPECT_EQ(limit.admit(start_ms + 1), std::nullopt);
    EXPECT_EQ(limit.admit(start_ms + 2), std::nullopt);
    EXPECT_EQ(limit.admit(start_ms + LogLimit::PERIOD_MS), 2u);
}

}  // namespace
}  // namespace otento::p2p
