#include <cluster/sync/damaged_chain.hpp>

#include <common/disk/durable_file.hpp>

#include <fmt/core.h>

#include <charconv>
#include <filesystem>
#include <map>

namespace otento::sync {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view SUFFIX = ".damaged-";
/// Marker files in a database directory. Their names start with a dot, which no database file does.
constexpr const char* DAMAGE_FILE = "/.damage";
constexpr const char* SUPERSEDED_FILE = "/.superseded";

/// Returns the paths of the directories `<chain>.damaged-N`, keyed by N.
std::map<uint64_t, std::string> quarantine_directories(const std::string& chain) {
    std::map<uint64_t, std::string> out;
    const fs::path path(chain);
    const std::string prefix = path.filename().string() + std::string(SUFFIX);
    std::error_code ignored;
    for (const auto& entry : fs::directory_iterator(path.parent_path(), ignored)) {
        const std::string name = entry.path().filename().string();
        uint64_t number = 0;
        if (name.starts_with(prefix) &&
            std::from_chars(name.data() + prefix.size(), name.data() + name.size(), number).ptr ==
                name.data() + name.size()) {
            out.emplace(number, entry.path().string());
        }
    }
    return out;
}

}  // namespace

Result<void, std::string> mark_damaged(const std::string& chain, const std::string& reason) {
    return disk::write_durably(chain + DAMAGE_FILE, bytes_of(reason));
}

std::optional<std::string> read_damage_reason(const std::string& chain) {
    const auto text = disk::read_file_if_present(chain + DAMAGE_FILE);
    return text && *text ? std::optional(std::string(as_text(**text))) : std::nullopt;
}

Result<std::string, std::string> quarantine_chain(const std::string& chain) {
    std::error_code error;
    uint64_t number = 1;
    for (const auto& [taken, folder] : quarantine_directories(chain)) {
        number = taken + 1;
        if (fs::exists(folder + SUPERSEDED_FILE, error)) {
            fs::remove_all(folder, error);
        }
    }
    std::string out = fmt::format("{}{}{}", chain, SUFFIX, number);
    fs::rename(chain, out, error);
    if (error) {
        return Err(fmt::format("cannot move {} to {}: {}", chain, out, error.message()));
    }
    TRY_VOID(disk::sync_folder(fs::path(chain).parent_path().string()));
    return out;
}

std::vector<std::string> quarantined_chains(const std::string& chain) {
    std::vector<std::string> out;
    const auto folders = quarantine_directories(chain);
    for (auto at = folders.rbegin(); at != folders.rend(); ++at) {
        out.push_back(at->second);
    }
    return out;
}

void mark_superseded(const std::string& folder) {
    // If this fails, the directory is only kept longer.
    static_cast<void>(disk::write_durably(folder + SUPERSEDED_FILE, {}));
}

}  // namespace otento::sync
