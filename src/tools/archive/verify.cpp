#include <tools/archive/verify.hpp>

#include <common/base/hex.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archive/segment_reader.hpp>

#include <fmt/core.h>

namespace otento::archive {

ToolResult<VerifyReport> verify(ObjectStore& store,
                                const std::function<void(const VerifyProgress&)>& progress,
                                const std::function<void(const CheckedBlock&)>& each) {
    TRY(auto found, read_catalog(store));
    if (!found) {
        return Err(ToolError{
            .code = ARCHIVE_NOT_FOUND,
            .text = fmt::format("{}: there is no archive here; check the location", store.name())});
    }
    Catalog& catalog = *found;
    TRY_VOID(check_manifest(store, catalog));
    TRY_VOID(read_genesis_file(store, catalog));
    TRY_VOID(read_rules_file(store));
    TRY_VOID(check_file_list(store, catalog));
    VerifyReport out{.identity = catalog.identity, .head = 0, .hash = {}, .bytes = 0, .files = 0};
    SegmentReader reader(store, catalog, 0);
    Hash genesis;
    const BlockVisitor visit = [&](const CheckedBlock& block, BytesView) {
        if (each) {
            each(block);
        }
        genesis = block.header.number == 0 ? block.hash : genesis;
        return true;
    };
    for (;;) {
        TRY(const auto run, reader.read(visit));
        if (!run) {
            return out;
        }
        if (genesis != catalog.identity.genesis) {
            return Err(damage(store, fmt::format("the archived genesis block has the hash {}, but "
                                                 "the file {} records the hash {}",
                                                 to_hex0x(genesis), IDENTITY_FILE,
                                                 to_hex0x(catalog.identity.genesis))));
        }
        out.head = run->last;
        out.hash = run->hash;
        out.bytes += run->blocks().size();
        ++out.files;
        if (progress) {
            progress({.next = run->last + 1, .end = *catalog.head() + 1, .bytes = out.bytes});
        }
    }
}

}  // namespace otento::archive
