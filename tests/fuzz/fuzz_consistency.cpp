// Feeds frames of the session guarantees to a member. A frame that decodes must encode to bytes
// that decode to the same frame.
#include <cluster/consistency/testing/sim_cluster.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView input(data, size);
    if (const auto frame = consistency::decode_frame(input)) {
        const Bytes encoded = consistency::encode_frame(*frame);
        ASSERT(consistency::encode_frame(consistency::decode_frame(encoded).value()) == encoded);
    }
    consistency::testing::SimCluster cluster(3, 0);
    cluster.node(1).coordinator->prepare({.whole_pool = true, .filters = {"a"}},
                                         [](const auto&) {});
    cluster.node(1).coordinator->on_frame(2, input);
    cluster.run_for(NS_PER_SECOND);
    return 0;
}
