// rules.json records the current chain configuration, including forks that were scheduled
// after the archive was created.
//     {"format": 1, "sha256": "…", "document": "a genesis document without accounts"}
// genesis.json cannot take this role, because running archivers keep its checksum in the manifest.
// rules.json carries its own checksum, so one write replaces it atomically.
#pragma once

#include <tools/archive/object_store.hpp>

#include <optional>
#include <string>
#include <string_view>

namespace otento::archive {

inline constexpr const char* RULES_FILE = "rules.json";

/// Returns the content of rules.json for a genesis document without accounts.
[[nodiscard]] std::string print_rules_file(std::string_view document);

/// Returns the genesis document in rules.json, or nothing if the archive has no such file. Fails if
/// the file is damaged.
[[nodiscard]] ToolResult<std::optional<std::string>> read_rules_file(ObjectStore& store);

}  // namespace otento::archive
