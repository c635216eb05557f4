// Whatever lies in an archive: its documents, and blocks one after another. What is accepted is
// written as it was meant.
#include <tools/archive/block_run.hpp>
#include <tools/archive/manifest.hpp>

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
    using namespace otento;
    const BytesView input(data, size);
    const std::string_view text = as_text(input);
    if (const auto mark = archive::parse_mark(text)) {
        ASSERT(archive::parse_mark(archive::print_mark(*mark)).value() == *mark);
    }
    if (const auto manifest = archive::parse_manifest(text)) {
        ASSERT(archive::parse_manifest(archive::print_manifest(*manifest)).value() == *manifest);
    }
    static_cast<void>(archive::check_run(
        input, 0, {}, [](const archive::CheckedBlock&, BytesView) { return true; }));
    return 0;
}
