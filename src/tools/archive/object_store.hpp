// The storage interface of an archive, implemented for a local directory and for S3. Files are
// replaced atomically and never modified, so a reader sees either the old or the new content.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <tools/tool_error/tool_error.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::archive {

/// The path and size of a file in an object store.
struct StoredFile {
    std::string name;
    uint64_t bytes = 0;
};

/// Stores the files of one archive. File names are relative, such as "manifest.json" or "blocks/…".
/// Not thread-safe.
class ObjectStore {
  public:
    ObjectStore() = default;
    ObjectStore(const ObjectStore&) = delete;
    ObjectStore& operator=(const ObjectStore&) = delete;
    virtual ~ObjectStore() = default;

    /// Returns the store's location as the user wrote it, for messages.
    [[nodiscard]] virtual const std::string& name() const noexcept = 0;

    /// Returns a file's content, or nothing if the file does not exist.
    [[nodiscard]] virtual ToolResult<std::optional<Bytes>> read(const std::string& file) = 0;
    /// Creates a file durably. Returns false and changes nothing if the file already exists. An S3
    /// server that does not support conditional writes replaces the file instead.
    [[nodiscard]] virtual ToolResult<bool> create(const std::string& file, BytesView content) = 0;
    /// Creates or replaces a file, atomically and durably.
    [[nodiscard]] virtual ToolResult<void> replace(const std::string& file, BytesView content) = 0;
    /// Returns the files in a folder of the store, sorted by name. A missing folder has no files.
    [[nodiscard]] virtual ToolResult<std::vector<StoredFile>> list(const std::string& folder) = 0;
    /// Deletes a file. Succeeds if the file does not exist.
    [[nodiscard]] virtual ToolResult<void> remove(const std::string& file) = 0;
};

/// Settings for an S3 store. A directory store ignores them.
struct ObjectStoreOptions {
    /// URL of an S3-compatible server. Empty uses AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL or Amazon
    /// S3.
    std::string endpoint = {};
    /// Region of the bucket. Empty uses the region that the AWS command line would use.
    std::string region = {};
    /// Sleeps between retries and returns false to stop retrying. If unset, requests are not
    /// retried.
    std::function<bool(uint32_t ms)> pause = {};
    /// Polled while a request is in flight; returns true to abort the request. May be unset.
    std::function<bool()> interrupted = {};
};

/// Returns the store for a directory path or for s3://BUCKET/PREFIX. Creates no files and sends no
/// requests.
[[nodiscard]] ToolResult<std::unique_ptr<ObjectStore>> open_object_store(
    const std::string& name, const ObjectStoreOptions& options);

/// Returns a store in a local directory, which is created on the first write.
[[nodiscard]] std::unique_ptr<ObjectStore> make_directory_store(const std::string& folder);
/// Returns a store for s3://BUCKET/PREFIX. Fails if the bucket name or endpoint is invalid, or if
/// the region is unknown.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>, std::string> make_s3_store(
    const std::string& name, const ObjectStoreOptions& options);

}  // namespace otento::archive
