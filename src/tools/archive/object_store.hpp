// Where an archive lies: a few operations on whole files, which a folder and an object store both
// have. Files are never changed, only replaced as a whole, so that a reader sees the old or the new
// one.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace otento::archive {

struct PlaceFailure {
    std::string text;        ///< A sentence for the operator: cause and way out.
    bool temporary = false;  ///< Later it may go well.
    bool damaged = false;    ///< A file is missing or corrupt. See damage.hpp.
};

template <typename T>
using PlaceResult = Result<T, PlaceFailure>;

struct StoredFile {
    std::string name;
    uint64_t bytes = 0;
};

/// One thread. Names are relative: "manifest.json", "blocks/…".
class ObjectStore {
  public:
    ObjectStore() = default;
    ObjectStore(const ObjectStore&) = delete;
    ObjectStore& operator=(const ObjectStore&) = delete;
    virtual ~ObjectStore() = default;

    /// As its user has named it.
    [[nodiscard]] virtual const std::string& name() const noexcept = 0;

    /// Empty if there is no such file.
    [[nodiscard]] virtual PlaceResult<std::optional<Bytes>> read(const std::string& file) = 0;
    /// Durable when it returns. False: there is such a file, which stays as it is. (An object store
    /// that does not know conditions replaces it.)
    [[nodiscard]] virtual PlaceResult<bool> create(const std::string& file, BytesView content) = 0;
    /// Durable when it returns.
    [[nodiscard]] virtual PlaceResult<void> replace(const std::string& file, BytesView content) = 0;
    /// The files in a folder of the place, in the order of their names; none if there is no such
    /// folder.
    [[nodiscard]] virtual PlaceResult<std::vector<StoredFile>> list(const std::string& folder) = 0;
    /// Fine if there is no such file.
    [[nodiscard]] virtual PlaceResult<void> remove(const std::string& file) = 0;
};

struct ObjectStoreOptions {
    std::string endpoint = {};  ///< Of an object store that is not Amazon's; empty: as AWS's tools.
    std::string region = {};    ///< Empty: as AWS's tools.
    /// Waits between tries; false ends them. Empty: nothing is tried twice.
    std::function<bool(uint32_t ms)> pause = {};
    /// Asked while an answer is awaited; true ends the wait. Empty: never.
    std::function<bool()> interrupted = {};
};

/// A folder, or s3://BUCKET/PREFIX. Nothing is created and nobody asked yet.
[[nodiscard]] Result<std::unique_ptr<ObjectStore>, std::string> open_object_store(
    const std::string& name, const ObjectStoreOptions& options);

// The kinds, for open_object_store.
[[nodiscard]] std::unique_ptr<ObjectStore> make_directory_store(const std::string& folder);
[[nodiscard]] Result<std::unique_ptr<ObjectStore>, std::string> make_s3_store(
    const std::string& name, const ObjectStoreOptions& options);

}  // namespace otento::archive
