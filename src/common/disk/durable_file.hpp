// File helpers: atomic, durable replacement of small files, and chunked access to large ones.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <optional>
#include <string>

namespace otento::disk {

/// Replaces the file at `path` atomically by writing, syncing and renaming a temporary file. The
/// content is durable when the function returns.
[[nodiscard]] Result<void, std::string> write_durably(const std::string& path, BytesView content);
/// Returns the content of the file, or nothing if it does not exist. Fails for a file larger than
/// 64 MiB.
[[nodiscard]] Result<std::optional<Bytes>, std::string> read_file_if_present(
    const std::string& path);

/// Reads `length` bytes at `offset`, or fewer if the file ends before that.
[[nodiscard]] Result<Bytes, std::string> read_chunk(const std::string& path, uint64_t offset,
                                                    size_t length);
/// Appends `data` to the file, creating it if needed. If `sync` is true, the data is durable when
/// the function returns.
[[nodiscard]] Result<void, std::string> append_chunk(const std::string& path, BytesView data,
                                                     bool sync);
/// Syncs a directory, so that files created, renamed or deleted in it survive a power loss.
[[nodiscard]] Result<void, std::string> sync_folder(const std::string& path);

}  // namespace otento::disk
