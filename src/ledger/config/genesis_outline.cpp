#include <ledger/config/genesis_outline.hpp>

#include <common/crypto/keccak.hpp>
#include <common/text/text_file.hpp>
#include <ledger/config/genesis.hpp>

#include <fmt/core.h>

#include <vector>

namespace otento::config {
namespace {

constexpr size_t CHUNK_BYTES = 64 << 10;
constexpr size_t BLOCK_BYTES = 16 * CHUNK_BYTES;

/// Computes a text's fingerprint incrementally. It hashes several chunks in parallel, so that a
/// large genesis file does not slow down every start.
class DocumentDigest {
  public:
    void feed(std::string_view text) {
        while (!text.empty()) {
            const std::string_view part = text.substr(0, BLOCK_BYTES - block_.size());
            block_ += part;
            text.remove_prefix(part.size());
            if (block_.size() == BLOCK_BYTES) {
                hash_block();
            }
        }
    }
    [[nodiscard]] Hash finish() {
        hash_block();
        return crypto::keccak256(hashes_);
    }

  private:
    void hash_block() {
        std::vector<BytesView> chunks;
        for (size_t at = 0; at < block_.size(); at += CHUNK_BYTES) {
            chunks.push_back(bytes_of(std::string_view(block_).substr(at, CHUNK_BYTES)));
        }
        std::vector<Hash> hashes(chunks.size());
        crypto::keccak256_many(chunks.data(), chunks.size(), hashes.data());
        for (const Hash& hash : hashes) {
            append(hashes_, hash);
        }
        block_.clear();
    }

    std::string block_;
    Bytes hashes_;
};

}  // namespace

Hash digest_document(std::string_view text) {
    DocumentDigest digest;
    digest.feed(text);
    return digest.finish();
}

Result<GenesisOutline, Error> load_genesis_outline(const std::string& path, bool public_rules) {
    TRY(const types::Genesis genesis, load_genesis_config(path));
    if (const auto valid = validate_genesis(genesis, public_rules); !valid) {
        return Err(Error{fmt::format("{}: {}", path, valid.error().message)});
    }
    DocumentDigest digest;
    TRY_VOID(
        text::read_text_chunks(path, SIZE_MAX, [&](std::string_view text) { digest.feed(text); }));
    return GenesisOutline{.config = genesis.config, .digest = digest.finish()};
}

}  // namespace otento::config
