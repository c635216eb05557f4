// Fuzzes the parsers of archive content: ledger.json, manifest.json and concatenated blocks. A
// document that parses must survive a round trip through printing and parsing.
#include <tools/archive/block_check.hpp>
#include <tools/archive/manifest.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView input(data, size);
    const std::string_view text = as_text(input);
    if (const auto identity = archive::parse_identity(text)) {
        ASSERT(archive::parse_identity(archive::print_identity(*identity)).value() == *identity);
    }
    if (const auto manifest = archive::parse_manifest(text)) {
        ASSERT(archive::parse_manifest(archive::print_manifest(*manifest)).value() == *manifest);
    }
    static_cast<void>(archive::check_blocks(
        input, 0, {}, [](const archive::CheckedBlock&, BytesView) { return true; }));
    return 0;
}
