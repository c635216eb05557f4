// Tests the wire format of the session guarantees' messages.
#include <cluster/consistency/frames.hpp>
#include <common/base/hex.hpp>

#include <gtest/gtest.h>

namespace otento::consistency {
namespace {

std::vector<Frame> samples() {
    const FilterRecord record{.id = "0x81", .definition = {1, 2}, .next = 3, .idle_ms = 4};
    const PendingTransaction tx{.sender = Address{1},
                                .hash = Hash{2},
                                .accepted_ms = 3,
                                .encoded = std::make_shared<const Bytes>(100, 7)};
    return {HeadNotice{.head = 300}, HeadAck{.head = 300},
            Request{.id = 1,
                    .query = {.nonces_of = {Address{1}},
                              .transactions_of = {Address{2}, Address{3}},
                              .hashes = {Hash{4}},
                              .whole_pool = true,
                              .filters = {"0x81"}},
                    .absent = {5},
                    .writes = {record},
                    .claim = FilterClaim{.id = "0x81", .from = 1, .to = 2, .token = 3}},
            Response{.id = 1,
                     .head = 2,
                     .pending = {.nonces = {{Address{1}, 9}}, .transactions = {tx}},
                     .filters = {record},
                     .claim_granted = true}};
}

TEST(ConsistencyFrames, every_frame_survives_a_round_trip_and_no_prefix_decodes) {
    for (const Frame& frame : samples()) {
        const Bytes bytes = encode_frame(frame);
        EXPECT_EQ(encode_frame(decode_frame(bytes).value()), bytes);
        for (size_t size = 0; size < bytes.size(); ++size) {
            EXPECT_FALSE(decode_frame(BytesView(bytes).first(size)));
        }
    }
    const Request sent = std::get<Request>(samples()[2]);
    const Request received = std::get<Request>(decode_frame(encode_frame(sent)).value());
    EXPECT_EQ(received.query, sent.query);
    EXPECT_EQ(received.writes, sent.writes);
    EXPECT_EQ(received.claim, sent.claim);
}

TEST(ConsistencyFrames, the_bytes_are_stable_and_later_releases_may_extend_them) {
    EXPECT_EQ(to_hex(encode_frame(HeadAck{.head = 300})), "c40182012c");
    EXPECT_EQ(to_hex(encode_frame(Request{.id = 5})), "ca0205c0c0c080c0c0c0c0");
    EXPECT_EQ(std::get<HeadAck>(decode_frame(Bytes{0xc3, 1, 7, 9}).value()).head, 7u);
    EXPECT_FALSE(decode_frame(Bytes{0xc2, 9, 7}));
}

}  // namespace
}  // namespace otento::consistency
