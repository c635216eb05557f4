// Fuzzes the parsers of a state snapshot: the descriptor, the anchor and the state records.
#include <tools/archiver/snapshot.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView input(data, size);
    if (const auto descriptor = archiver::parse_descriptor(as_text(input))) {
        ASSERT(archiver::parse_descriptor(archiver::print_descriptor(*descriptor)) == descriptor);
    }
    static_cast<void>(archiver::snapshot_number_of(as_text(input)));
    static_cast<void>(chain::decode_snapshot_anchor(input, Hash{}).has_value());
    state::StreamLoader loader(1, nullptr);
    if (loader.add(input)) {
        ASSERT(!loader.finish(Hash{}));
    }
    return 0;
}
