// The two documents of an archive, in JSON.
//
// ledger.json is the mark "this ledger exists": made once, never changed.
//     {"format": 1, "chainId": 1337, "genesis": "0x…"}
// manifest.json is replaced now and then. It never names a file that is gone; what came later is
// found by its name (segment.hpp).
//     {"format": 1,
//      "genesis": {"file": "genesis.json", "sha256": "…"},
//      "head": {"number": 1023, "hash": "0x…"},
//      "files": [{"name": "blocks/…", "first": 0, "last": 1023, "bytes": …, "sha256": "…",
//                 "hash": "0x…" of the last block}, …],
//      "members": ["128 hex digits, the public key of a member", …],
//      "generation": 1795330293001}
// Readers pass over members of JSON that they do not know; what they must know gets another format
// number.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <tools/archive/segment.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::archive {

inline constexpr uint64_t FORMAT = 1;
inline constexpr const char* IDENTITY_FILE = "ledger.json";
inline constexpr const char* MANIFEST_FILE = "manifest.json";
inline constexpr const char* GENESIS_FILE = "genesis.json";
inline constexpr const char* BLOCKS_FOLDER = "blocks";
/// Largest generation. Every JSON parser reads integers up to this value exactly.
inline constexpr uint64_t GENERATION_MAX = (uint64_t{1} << 53) - 1;

struct ChainIdentity {
    uint64_t chain_id = 0;
    Hash genesis;  ///< Of block 0.
    friend bool operator==(const ChainIdentity&, const ChainIdentity&) = default;
};

using NodeKey = FixedBytes<64>;

struct ManifestEntry {
    Segment segment;
    Hash sha256;
    Hash hash;  ///< Of its last block.
    friend bool operator==(const ManifestEntry&, const ManifestEntry&) = default;
};

struct Manifest {
    Hash genesis_sha256;
    std::vector<ManifestEntry> segments = {};  ///< Without a gap from block 0 on.
    std::vector<NodeKey> members = {};         ///< As they were when it was written.
    /// Highest generation of the ledger that an archiver has seen; 0 if the field is absent.
    /// `restore` and `recover` increase the generation to fence the nodes of the old cluster.
    uint64_t generation = 0;
    friend bool operator==(const Manifest&, const Manifest&) = default;
};

/// Returns whether a document declares a newer format than this program reads.
[[nodiscard]] bool has_newer_format(std::string_view json);

/// The error is a sentence without the document's name.
[[nodiscard]] Result<ChainIdentity, std::string> parse_identity(std::string_view json);
[[nodiscard]] std::string print_identity(const ChainIdentity& identity);
[[nodiscard]] Result<Manifest, std::string> parse_manifest(std::string_view json);
[[nodiscard]] std::string print_manifest(const Manifest& manifest);

}  // namespace otento::archive
