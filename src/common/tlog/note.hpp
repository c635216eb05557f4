// Signed notes (c2sp.org/signed-note v1.0.0) and their cosignatures (c2sp.org/tlog-cosignature
// v1.0.1).
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <common/tlog/checkpoint.hpp>
#include <common/tlog/error.hpp>
#include <common/tlog/keys.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace otento::tlog {

/// Maximum size of a signed note, in bytes.
inline constexpr size_t NOTE_BYTES_MAX = size_t{128} << 10;
/// Maximum number of signatures of a signed note.
inline constexpr size_t NOTE_SIGNATURES_MAX = 100;

/// One signature line. It is unverified until verify_signature() accepts it.
struct Signature {
    std::string name;
    uint32_t key_id = 0;
    Bytes value;  ///< The bytes after the key ID.

    /// Returns whether the line claims to be from `key`.
    [[nodiscard]] bool names(const VerifierKey& key) const;

    friend bool operator==(const Signature&, const Signature&) = default;
};

struct Note {
    std::string text;  ///< Ends in a newline.
    std::vector<Signature> signatures;

    friend bool operator==(const Note&, const Note&) = default;
};

/// Returns the signature line, with its newline.
[[nodiscard]] std::string format_signature(const Signature& signature);
/// Parses one or more signature lines, such as the response of a witness. Each ends in a newline.
[[nodiscard]] Result<std::vector<Signature>, Error> parse_signatures(std::string_view lines);

[[nodiscard]] std::string format_note(const Note& note);
/// Parses a note with at least one signature. It verifies none of them.
[[nodiscard]] Result<Note, Error> parse_note(std::string_view text);

/// Signs `checkpoint` with a key of KeyType::log.
[[nodiscard]] Signature sign_checkpoint(const SignerKey& key, const Checkpoint& checkpoint);
/// Cosigns `checkpoint` with a key of KeyType::cosigner.
/// @param time_s  The current time in seconds since 1970.
[[nodiscard]] Signature cosign_checkpoint(const SignerKey& key, const Checkpoint& checkpoint,
                                          uint64_t time_s);

/// Returns whether `signature` is the signature or cosignature of `key` on the note text `text`.
[[nodiscard]] bool verify_signature(const VerifierKey& key, std::string_view text,
                                    const Signature& signature);
/// Returns the time in a cosignature, in seconds since 1970, or nothing if `signature` does not
/// have the form of one. Only verify_signature() shows that the time is authentic.
[[nodiscard]] std::optional<uint64_t> cosignature_time_s(const Signature& signature);

}  // namespace otento::tlog
