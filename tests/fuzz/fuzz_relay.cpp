// Fuzzes the frames that relay accepted transactions between members, and the transaction journal.
// Nothing may abort, and decoded data must survive a round trip.
#include <cluster/consensus/relay_frames.hpp>
#include <common/disk/testing/sim_disk.hpp>
#include <ledger/txpool/journal.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView in(data, size);
    if (const auto keep = consensus::decode_keep(in)) {
        ASSERT(equal(consensus::encode_keep(keep->number, keep->transactions), in));
    }
    if (const auto kept = consensus::decode_kept(in)) {
        ASSERT(equal(consensus::encode_kept(*kept), in));
    }
    if (const auto hints = consensus::decode_hints(in)) {
        ASSERT(consensus::decode_hints(consensus::encode_hints(*hints)) == hints);
    }
    const auto transactions = consensus::decode_transactions(in, 1);
    ASSERT(consensus::decode_transactions(consensus::encode_transactions(transactions), 1).size() ==
           transactions.size());

    disk::testing::SimDisk disk(1);
    disk.set_content("journal", to_bytes(in));
    auto journal = txpool::Journal::open(disk, "journal");
    ASSERT(journal);
    const auto entries = (*journal)->take_loaded();
    ASSERT((*journal)->rewrite(entries));
    const auto same = [](const auto& a, const auto& b) {
        return *a.encoded == *b.encoded && a.hash == b.hash && a.accepted_ms == b.accepted_ms;
    };
    ASSERT(std::ranges::equal((*txpool::Journal::open(disk, "journal"))->take_loaded(), entries,
                              same));
    return 0;
}
