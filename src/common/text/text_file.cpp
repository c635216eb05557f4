#include <common/text/text_file.hpp>

#include <common/text/text_decoder.hpp>

#include <fmt/core.h>

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <unistd.h>
#include <cerrno>
#include <cstring>
#include <vector>

namespace otento::text {
namespace {

constexpr size_t READ_BYTES = size_t{1} << 17;

/// Owns a file descriptor and closes it on destruction.
struct Descriptor {
    int fd;
    explicit Descriptor(int handle) : fd(handle) {}
    Descriptor(const Descriptor&) = delete;
    Descriptor& operator=(const Descriptor&) = delete;
    ~Descriptor() {
        if (fd >= 0) {
            ::close(fd);
        }
    }
};

Error failed(const std::string& path, const char* what) {
    return Error{fmt::format("{}: {}: {}", path, what, std::strerror(errno))};
}

std::string too_large(const std::string& path, size_t bytes_max) {
    return fmt::format("{}: the file is larger than the limit of {} MiB", path, bytes_max >> 20);
}

/// Returns why this type of file cannot be read, or an empty string if it can. Regular files, pipes
/// (a shell's `<(command)`), terminals and /dev/null can be read.
std::string_view unreadable_reason(int fd, const struct stat& status) noexcept {
    if (S_ISREG(status.st_mode) || S_ISFIFO(status.st_mode)) {
        return {};
    }
    if (S_ISDIR(status.st_mode)) {
        return "is a directory, not a file";
    }
    const bool nothing = S_ISCHR(status.st_mode) && status.st_rdev == makedev(1, 3);
    return nothing || ::isatty(fd) == 1 ? std::string_view{} : "is a device, not a file";
}

/// Passes the file's bytes to `take` in chunks until the file ends or `take` returns false.
template <typename Take>
Result<void, Error> read_bytes(const std::string& path, size_t bytes_max, const Take& take) {
    const Descriptor file(::open(path.c_str(), O_RDONLY | O_CLOEXEC));
    struct stat status{};
    if (file.fd < 0 || ::fstat(file.fd, &status) != 0) {
        return Err(failed(path, "cannot open"));
    }
    if (const auto why = unreadable_reason(file.fd, status); !why.empty()) {
        return Err(Error{fmt::format("{} {}", path, why)});
    }
    if (S_ISREG(status.st_mode) && static_cast<uint64_t>(status.st_size) > bytes_max) {
        return Err(Error{too_large(path, bytes_max)});
    }
    std::vector<char> chunk(READ_BYTES);
    size_t total = 0;
    for (;;) {
        const ssize_t n = ::read(file.fd, chunk.data(), chunk.size());
        if (n < 0 && errno == EINTR) {
            continue;
        }
        if (n < 0) {
            return Err(failed(path, "cannot read"));
        }
        total += static_cast<size_t>(n);
        if (total > bytes_max) {
            return Err(Error{too_large(path, bytes_max)});
        }
        if (n == 0 || !take(std::string_view(chunk.data(), static_cast<size_t>(n)))) {
            return {};
        }
    }
}

}  // namespace

Result<void, Error> read_text_chunks(const std::string& path, size_t bytes_max,
                                     const std::function<void(std::string_view)>& take) {
    TextDecoder decoder;
    std::string text;
    const auto error = [&] {
        return Err(Error{fmt::format("{}: line {}: {}", path, decoder.line(), decoder.error())});
    };
    bool good = true;
    TRY_VOID(read_bytes(path, bytes_max, [&](std::string_view bytes) {
        text.clear();
        good = decoder.feed(bytes, false, text);
        take(text);
        return good;
    }));
    text.clear();
    if (!good || !decoder.feed({}, true, text)) {
        return error();
    }
    take(text);
    return {};
}

Result<std::string, Error> read_text_file(const std::string& path, size_t bytes_max) {
    std::string out;
    TRY_VOID(read_text_chunks(path, bytes_max, [&](std::string_view chunk) { out += chunk; }));
    return out;
}

Result<std::string, Error> read_first_line(const std::string& path) {
    TRY(const std::string text, read_text_file(path));
    return text.substr(0, text.find('\n'));
}

Result<std::string, Error> read_file_bytes(const std::string& path, size_t bytes_max) {
    std::string out;
    TRY_VOID(read_bytes(path, bytes_max, [&](std::string_view bytes) {
        out += bytes;
        return true;
    }));
    return out;
}

Result<std::string, Error> decode_text(std::string_view bytes, std::string_view name) {
    TextDecoder decoder;
    std::string out;
    if (!decoder.feed(bytes, true, out)) {
        return Err(Error{fmt::format("{}: line {}: {}", name, decoder.line(), decoder.error())});
    }
    return out;
}

bool file_exists(const std::string& path) {
    struct stat status{};
    return ::stat(path.c_str(), &status) == 0;
}

Result<void, Error> write_text_file(const std::string& path, const std::string& text,
                                    bool only_owner) {
    // Write a temporary file and rename it, so that a crash leaves either the old file or the new
    // one.
    const std::string temporary = path + ".new";
    {
        const mode_t mode = only_owner ? 0600 : 0644;
        const Descriptor file(
            ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode));
        if (file.fd < 0) {
            return Err(failed(temporary, "cannot create"));
        }
        for (size_t at = 0; at < text.size();) {
            const ssize_t n = ::write(file.fd, text.data() + at, text.size() - at);
            if (n < 0 && errno != EINTR) {
                return Err(failed(temporary, "cannot write"));
            }
            at += n > 0 ? static_cast<size_t>(n) : 0;
        }
        if (::fsync(file.fd) != 0) {
            return Err(failed(temporary, "cannot write"));
        }
    }
    if (::rename(temporary.c_str(), path.c_str()) != 0) {
        return Err(failed(path, "cannot create"));
    }
    return {};
}

}  // namespace otento::text
