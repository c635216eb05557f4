#include <tools/archive/verify.hpp>

#include <common/base/hex.hpp>
#include <tools/archive/damage.hpp>
#include <tools/archive/rules_file.hpp>
#include <tools/archive/run_reader.hpp>

#include <fmt/core.h>

namespace otento::archive {

PlaceResult<VerifyReport> verify(Place& place,
                                 const std::function<void(const VerifyProgress&)>& progress) {
    TRY(auto found, read_catalog(place));
    if (!found) {
        return Err(PlaceFailure{.text = fmt::format("{}: there is no archive here", place.name())});
    }
    Catalog& catalog = *found;
    TRY_VOID(check_manifest(place, catalog));
    TRY_VOID(read_genesis_file(place, catalog));
    TRY_VOID(read_rules_file(place));
    TRY_VOID(check_file_list(place, catalog));
    VerifyReport out{.mark = catalog.mark, .head = 0, .hash = {}, .bytes = 0, .files = 0};
    RunReader reader(place, catalog, 0);
    Hash genesis;
    const EachBlock remember_genesis = [&genesis](const CheckedBlock& block, BytesView) {
        genesis = block.header.number == 0 ? block.hash : genesis;
        return true;
    };
    for (;;) {
        TRY(const auto run, reader.read(remember_genesis));
        if (!run) {
            return out;
        }
        if (genesis != catalog.mark.genesis) {
            return Err(damage(
                place, fmt::format("the genesis block is {}, but {} says {}", to_hex0x(genesis),
                                   MARK_FILE, to_hex0x(catalog.mark.genesis))));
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
