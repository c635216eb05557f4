#include <cluster/sync/generation.hpp>

#include <common/disk/durable_file.hpp>

#include <charconv>

namespace otento::sync {
namespace {

constexpr const char* SUPERSEDED_LOG_FILE = "/superseded";

/// Reads a file with one decimal number and an optional newline. An empty file gives 0.
Result<std::optional<uint64_t>, std::string> read_number_file(const std::string& path) {
    TRY(const std::optional<Bytes> content, disk::read_file_if_present(path));
    if (!content) {
        return std::optional<uint64_t>();
    }
    std::string_view text = as_text(*content);
    text = text.substr(0, text.find_last_not_of("\r\n") + 1);
    uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number);
    if (!text.empty() && (error != std::errc() || end != text.end())) {
        return Err(
            path +
            " is damaged: it must contain one number. Restore the data directory from a backup");
    }
    return std::optional(number);
}

}  // namespace

Result<uint64_t, std::string> read_restored_generation(const config::Datadir& datadir) {
    TRY(const std::optional<uint64_t> generation, read_number_file(datadir.generation()));
    return generation.value_or(0);
}

Result<void, std::string> mark_superseded(const std::string& log_directory, uint64_t generation) {
    return disk::write_durably(log_directory + SUPERSEDED_LOG_FILE,
                               bytes_of(std::to_string(generation) + "\n"));
}

Result<std::optional<uint64_t>, std::string> read_superseded(const std::string& log_directory) {
    return read_number_file(log_directory + SUPERSEDED_LOG_FILE);
}

}  // namespace otento::sync
