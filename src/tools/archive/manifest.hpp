// The two JSON documents that describe an archive.
//
// ledger.json identifies the archived chain. It is written once, and the archive exists from then
// on.
//     {"format": 1, "chainId": 1337, "genesis": "0x…"}
// manifest.json lists the block files with their checksums and is replaced periodically. It never
// lists a deleted file. Files that are newer than the manifest are found by name (segment.hpp).
//     {"format": 1,
//      "genesis": {"file": "genesis.json", "sha256": "…"},
//      "head": {"number": 1023, "hash": "0x…"},
//      "files": [{"name": "blocks/…", "first": 0, "last": 1023, "bytes": …, "sha256": "…",
//                 "hash": "0x…" of the last block}, …],
//      "members": ["128 hex digits, the public key of a member", …],
//      "generation": 1795330293001}
// Readers ignore unknown fields. A change that readers must understand needs a new format number.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/sources/source_check.hpp>
#include <tools/archive/segment.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace otento::archive {

/// Version of the archive format that this program reads and writes.
inline constexpr uint64_t FORMAT = 1;
inline constexpr const char* IDENTITY_FILE = "ledger.json";
inline constexpr const char* MANIFEST_FILE = "manifest.json";
inline constexpr const char* GENESIS_FILE = "genesis.json";
inline constexpr const char* BLOCKS_FOLDER = "blocks";
/// Largest generation. Every JSON parser reads integers up to this value exactly.
inline constexpr uint64_t GENERATION_MAX = (uint64_t{1} << 53) - 1;

/// Identifies the chain that an archive holds. Stored in ledger.json.
struct ChainIdentity {
    uint64_t chain_id = 0;
    Hash genesis;  ///< Hash of block 0.

    [[nodiscard]] sources::LedgerIdentity ledger() const { return {genesis, chain_id}; }
    friend bool operator==(const ChainIdentity&, const ChainIdentity&) = default;
};

/// The uncompressed secp256k1 public key of a cluster member.
using NodeKey = FixedBytes<64>;

/// One block file as the manifest lists it.
struct ManifestEntry {
    Segment segment;
    Hash sha256;  ///< Checksum of the file's content.
    Hash hash;    ///< Hash of the last block in the file.
    friend bool operator==(const ManifestEntry&, const ManifestEntry&) = default;
};

/// The content of manifest.json.
struct Manifest {
    Hash genesis_sha256;  ///< Checksum of genesis.json.
    /// Block files in order, from block 0 without a gap.
    std::vector<ManifestEntry> segments = {};
    std::vector<NodeKey> members = {};  ///< Cluster members when the manifest was written.
    /// Highest cluster generation that an archiver has seen; 0 if the field is absent. `restore`
    /// and `recover` increase the generation so that the nodes of the old cluster are locked out.
    uint64_t generation = 0;
    friend bool operator==(const Manifest&, const Manifest&) = default;
};

/// Returns whether a document declares a newer format than this program reads.
[[nodiscard]] bool has_newer_format(std::string_view json);

/// Parses the content of ledger.json. The error text is meant to follow the file name.
[[nodiscard]] Result<ChainIdentity, std::string> parse_identity(std::string_view json);
/// Returns the content of ledger.json for a chain.
[[nodiscard]] std::string print_identity(const ChainIdentity& identity);
/// Parses the content of manifest.json. The error text is meant to follow the file name.
[[nodiscard]] Result<Manifest, std::string> parse_manifest(std::string_view json);
/// Returns the content of manifest.json.
[[nodiscard]] std::string print_manifest(const Manifest& manifest);

}  // namespace otento::archive
