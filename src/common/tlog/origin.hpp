// The names of Otento's logs and of their members' keys.
#pragma once

#include <common/base/bytes.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::tlog {

/// The domain of a log whose operator has not chosen one. The genesis hash follows it in the
/// origin. RFC 6761 reserves the name, so it belongs to no organization.
inline constexpr std::string_view DEFAULT_DOMAIN = "otento.invalid";
/// Maximum length of an origin's domain, in bytes.
inline constexpr size_t DOMAIN_BYTES_MAX = 253;

/// The parts of the origin line `<domain>/<genesis hash in hex>/<generation>`.
struct Origin {
    std::string domain;  ///< A name that the operator controls, such as "ledger.example.com".
    Hash genesis;
    /// Counts the restores that went back before a published checkpoint. It is independent of the
    /// cluster's generation, which every restore increases.
    uint64_t generation = 0;

    friend bool operator==(const Origin&, const Origin&) = default;
};

/// Returns whether `text` consists of 1 to DOMAIN_BYTES_MAX ASCII letters, digits, dots, hyphens
/// and underscores.
[[nodiscard]] bool is_domain(std::string_view text);

[[nodiscard]] std::string format_origin(const Origin& origin);
/// Accepts only what format_origin() returns for a valid domain.
[[nodiscard]] std::optional<Origin> parse_origin(std::string_view text);

/// Returns `<origin>/member/<raft id>`, the key name under which a member cosigns.
[[nodiscard]] std::string member_key_name(std::string_view origin, uint64_t raft_id);
/// Returns the Raft ID in `key_name`, or nothing if it does not name a member of `origin`.
[[nodiscard]] std::optional<uint64_t> member_id(std::string_view origin, std::string_view key_name);

}  // namespace otento::tlog
