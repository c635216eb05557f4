// An object store that keeps an archive in a local directory.
#include <common/disk/durable_file.hpp>
#include <tools/archive/error_codes.hpp>
#include <tools/archive/object_store.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>
#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>

namespace otento::archive {
namespace {

namespace fs = std::filesystem;

/// Name prefix of files that are still being written. Listings skip these files, so one that a
/// crash leaves behind is harmless.
constexpr std::string_view TEMPORARY_PREFIX = ".unfinished-";
constexpr size_t READ_BYTES = size_t{1} << 20;

ToolError failure(const std::string& path, int error) {
    const bool temporary = error == ENOSPC || error == EDQUOT || error == EIO || error == ESTALE ||
                           error == EMFILE || error == ENFILE;
    return {.code = ARCHIVE_UNAVAILABLE,
            .text = fmt::format("{}: {}", path, std::strerror(error)),
            .temporary = temporary};
}

class DirectoryStore final : public ObjectStore {
  public:
    explicit DirectoryStore(const std::string& folder) : folder_(folder) {}

    [[nodiscard]] const std::string& name() const noexcept override { return folder_; }

    [[nodiscard]] ToolResult<std::optional<Bytes>> read(const std::string& file) override {
        const std::string path = path_of(file);
        const int descriptor = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
        if (descriptor < 0) {
            return errno == ENOENT || errno == ENOTDIR
                       ? ToolResult<std::optional<Bytes>>(std::nullopt)
                       : Err(failure(path, errno));
        }
        Bytes out;
        ssize_t got = 0;
        do {
            const size_t have = out.size();
            out.resize(have + READ_BYTES);
            got = ::read(descriptor, out.data() + have, READ_BYTES);
            out.resize(have + static_cast<size_t>(std::max<ssize_t>(got, 0)));
        } while (got > 0 || (got < 0 && errno == EINTR));
        const int error = errno;
        ::close(descriptor);
        if (got < 0) {
            return Err(failure(path, error));
        }
        return std::optional(std::move(out));
    }

    [[nodiscard]] ToolResult<bool> create(const std::string& file, BytesView content) override {
        const std::string path = path_of(file);
        TRY(const std::string temporary_path, write_temporary(path, content));
        // Unlike rename(), link() fails if the target exists.
        const int linked = ::link(temporary_path.c_str(), path.c_str());
        const int error = linked == 0 ? 0 : errno;
        if (error == EPERM || error == EOPNOTSUPP) {  // The file system has no hard links.
            if (::access(path.c_str(), F_OK) == 0) {
                ::unlink(temporary_path.c_str());
                return false;
            }
            TRY_VOID(rename_durably(temporary_path, path));
            return true;
        }
        ::unlink(temporary_path.c_str());
        if (error != 0 && error != EEXIST) {
            return Err(failure(path, error));
        }
        TRY_VOID(sync_folder_of(path));
        return error == 0;
    }

    [[nodiscard]] ToolResult<void> replace(const std::string& file, BytesView content) override {
        const std::string path = path_of(file);
        TRY(const std::string temporary_path, write_temporary(path, content));
        return rename_durably(temporary_path, path);
    }

    [[nodiscard]] ToolResult<std::vector<StoredFile>> list(const std::string& folder) override {
        std::vector<StoredFile> out;
        const std::string path = path_of(folder);
        std::error_code error;
        for (fs::directory_iterator at(path, error), end; !error && at != end;
             at.increment(error)) {
            const std::string name = at->path().filename().string();
            std::error_code size_error;
            const uint64_t bytes = at->file_size(size_error);
            if (!size_error && !name.starts_with(TEMPORARY_PREFIX)) {
                out.push_back({.name = folder + "/" + name, .bytes = bytes});
            }
        }
        if (error && error != std::errc::no_such_file_or_directory) {
            return Err(failure(path, error.value()));
        }
        std::ranges::sort(out, {}, &StoredFile::name);
        return out;
    }

    [[nodiscard]] ToolResult<void> remove(const std::string& file) override {
        const std::string path = path_of(file);
        if (::unlink(path.c_str()) != 0 && errno != ENOENT) {
            return Err(failure(path, errno));
        }
        return {};
    }

  private:
    [[nodiscard]] std::string path_of(const std::string& file) const {
        return folder_ + "/" + file;
    }

    /// Writes and syncs `content` to a new temporary file in the directory of `path`. Returns the
    /// temporary file's path.
    [[nodiscard]] static ToolResult<std::string> write_temporary(const std::string& path,
                                                                 BytesView content) {
        const fs::path folder = fs::path(path).parent_path();
        std::error_code error;
        fs::create_directories(folder, error);
        if (error) {
            return Err(failure(folder.string(), error.value()));
        }
        std::string temporary_path = (folder / (std::string(TEMPORARY_PREFIX) + "XXXXXX")).string();
        const int descriptor = ::mkostemp(temporary_path.data(), O_CLOEXEC);
        if (descriptor < 0) {
            return Err(failure(temporary_path, errno));
        }
        int problem = 0;
        while (!content.empty() && problem == 0) {
            const ssize_t written = ::write(descriptor, content.data(), content.size());
            if (written >= 0) {
                content = content.subspan(static_cast<size_t>(written));
            } else if (errno != EINTR) {
                problem = errno;
            }
        }
        // Other users must be able to copy the backup, but mkostemp() creates mode 0600.
        constexpr mode_t READABLE = 0644;
        if (problem == 0 && (::fchmod(descriptor, READABLE) != 0 || ::fsync(descriptor) != 0)) {
            problem = errno;
        }
        ::close(descriptor);
        if (problem != 0) {
            ::unlink(temporary_path.c_str());
            return Err(failure(path, problem));
        }
        return temporary_path;
    }

    [[nodiscard]] static ToolResult<void> rename_durably(const std::string& temporary_path,
                                                         const std::string& path) {
        if (::rename(temporary_path.c_str(), path.c_str()) != 0) {
            const int error = errno;
            ::unlink(temporary_path.c_str());
            return Err(failure(path, error));
        }
        return sync_folder_of(path);
    }

    [[nodiscard]] static ToolResult<void> sync_folder_of(const std::string& path) {
        if (const auto synced = disk::sync_folder(fs::path(path).parent_path().string()); !synced) {
            return Err(
                ToolError{.code = ARCHIVE_UNAVAILABLE, .text = synced.error(), .temporary = true});
        }
        return {};
    }

    const std::string folder_;
};

}  // namespace

std::unique_ptr<ObjectStore> make_directory_store(const std::string& folder) {
    return std::make_unique<DirectoryStore>(folder);
}

}  // namespace otento::archive
