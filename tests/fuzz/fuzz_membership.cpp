// Any bytes as what members and joiners send each other about the membership and the state: nothing
// may abort, and a file that is offered stays in its folder.
#include <cluster/consensus/membership.hpp>
#include <cluster/sync/requests.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView in(data, size);
    if (const auto request = consensus::decode_request(in)) {
        const auto again =
            consensus::decode_request(consensus::encode_request(request->ticket, request->request));
        ASSERT(again && again->request == request->request);
    }
    if (const auto answer = consensus::decode_answer(in)) {
        const auto again =
            consensus::decode_answer(consensus::encode_answer(answer->ticket, answer->answer));
        ASSERT(again && again->answer == answer->answer);
    }
    static_cast<void>(consensus::decode_member_keys(in));
    if (const auto question = sync::decode_request(in)) {
        ASSERT(sync::decode_request(sync::encode_request(*question)));
    }
    static_cast<void>(sync::decode_join_response(in));
    if (const auto response = sync::decode_bootstrap_response(in)) {
        ASSERT(sync::decode_bootstrap_response(sync::encode_bootstrap_response(*response)));
    }
    static_cast<void>(sync::decode_state_chunk(in));
    static_cast<void>(sync::decode_anchor(in));
    if (const auto cosigned = sync::decode_head_cosignature(in)) {
        ASSERT(sync::decode_head_cosignature(sync::encode_head_cosignature(*cosigned)));
    }
    if (const auto texts = sync::decode_handoff_response(in)) {
        ASSERT(*sync::decode_handoff_response(sync::encode_handoff_response(*texts)) == *texts);
    }
    if (const auto blocks = sync::decode_blocks(in)) {
        ASSERT(*sync::decode_blocks(sync::encode_blocks(*blocks)) == *blocks);
        for (const chain::StoredBlock& block : *blocks) {
            static_cast<void>(chain::decode_receipts(block.receipts));
        }
    }
    if (const auto offer = sync::decode_state_offer(in)) {
        for (const sync::StateFile& file : offer->files) {
            ASSERT(file.name.find('/') == std::string::npos && file.name != "..");
        }
    }
    return 0;
}
