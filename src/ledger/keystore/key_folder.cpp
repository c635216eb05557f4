#include <ledger/keystore/key_folder.hpp>

#include <common/base/ascii.hpp>
#include <common/base/clock.hpp>
#include <common/base/hex.hpp>
#include <common/cli/flag_values.hpp>
#include <common/crypto/secp256k1.hpp>
#include <common/text/text_file.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <ctime>
#include <filesystem>

namespace otento::keystore {
namespace {

namespace fs = std::filesystem;

constexpr uintmax_t KEY_FILE_BYTES_MAX = 65536;

std::string file_name(const Address& address, uint64_t unix_ns) {
    const auto seconds = static_cast<std::time_t>(unix_ns / NS_PER_SECOND);
    std::tm at{};
    gmtime_r(&seconds, &at);
    return fmt::format("UTC--{:04}-{:02}-{:02}T{:02}-{:02}-{:02}.{:09}Z--{}", at.tm_year + 1900,
                       at.tm_mon + 1, at.tm_mday, at.tm_hour, at.tm_min, at.tm_sec,
                       unix_ns % NS_PER_SECOND, to_hex(address));
}

Result<void, std::string> write_key(const std::string& path, const std::string& content) {
    if (const auto written = text::write_text_file(path, content, true); !written) {
        return Err(written.error().message);
    }
    return {};
}

/// Whether a file may be a key: not what editors leave, and of a key's size.
bool may_be_key(const fs::directory_entry& entry) {
    const std::string name = entry.path().filename().string();
    std::error_code ignored;
    return !name.starts_with('.') && !name.ends_with('~') && !name.ends_with(".new") &&
           entry.is_regular_file(ignored) && entry.file_size(ignored) <= KEY_FILE_BYTES_MAX;
}

Result<Address, std::string> address_in(const std::string& path) {
    const auto content = text::read_text_file(path);
    if (!content) {
        return Err(content.error().message);
    }
    const auto address = key_file_address(*content, path);
    if (!address) {
        return Err(address.error().message);
    }
    return *address;
}

/// Calls `visit` with every path in `folder` that may be a key.
template <typename Visit>
void visit_files(const std::string& folder, const Visit& visit) {
    std::error_code error;
    const fs::directory_iterator end;
    for (fs::directory_iterator at(folder, error); !error && at != end; at.increment(error)) {
        if (may_be_key(*at)) {
            visit(at->path().string());
        }
    }
}

/// What is wrong with the file that is named after an address; empty if there is none.
std::string problem_of(const std::string& folder, const Address& address) {
    std::string out;
    visit_files(folder, [&](const std::string& path) {
        const std::string digits = to_hex(address);
        const std::string_view name = std::string_view(path).substr(folder.size());
        const bool named = name.size() >= digits.size() &&
                           equal_ignoring_case(name.substr(name.size() - digits.size()), digits);
        if (const auto found = address_in(path); named && !found) {
            out = found.error();
        }
    });
    return out;
}

}  // namespace

std::vector<StoredKey> list_keys(const std::string& folder) {
    std::vector<StoredKey> out;
    visit_files(folder, [&](const std::string& path) {
        if (const auto address = address_in(path)) {
            out.push_back({.address = *address, .path = path});
        }
    });
    std::ranges::sort(out, {}, &StoredKey::path);
    return out;
}

Result<StoredKey, std::string> find_key(const std::string& folder,
                                        std::string_view address_or_index) {
    const auto keys = list_keys(folder);
    if (const auto address = fixed_from_hex<20>(address_or_index)) {
        const auto found = std::ranges::find(keys, *address, &StoredKey::address);
        if (found != keys.end()) {
            return *found;
        }
        const std::string problem = problem_of(folder, *address);
        return Err(problem.empty()
                       ? fmt::format("no key for given address or file: {} is not in {}",
                                     address_or_index, folder)
                       : "no key for given address or file: " + problem);
    }
    uint64_t index = 0;
    if (cli::assign(index, address_or_index)) {
        return Err(fmt::format("invalid account address or index \"{}\"", address_or_index));
    }
    if (index >= keys.size()) {
        return Err(fmt::format("index {} higher than number of accounts {}", index, keys.size()));
    }
    return keys[index];
}

Result<StoredKey, std::string> store_key(const std::string& folder, const Hash& secret_key,
                                         std::string_view password, ScryptCost cost,
                                         uint64_t unix_ns) {
    const auto public_key = crypto::public_key(secret_key);
    if (!public_key) {
        return Err(
            std::string("invalid private key: it must be above zero and below the order of the "
                        "secp256k1 curve"));
    }
    const Address address = crypto::address_of(*public_key);
    for (const StoredKey& key : list_keys(folder)) {
        if (key.address == address) {
            return Err(std::string("account already exists"));
        }
    }
    std::error_code error;
    if (fs::create_directories(folder, error)) {
        fs::permissions(folder, fs::perms::owner_all, error);
    }
    if (error) {
        return Err(fmt::format("cannot create {}: {}", folder, error.message()));
    }
    StoredKey out{.address = address, .path = folder + "/" + file_name(address, unix_ns)};
    TRY_VOID(write_key(out.path, encrypt_key_file(secret_key, password, cost)));
    return out;
}

Result<Hash, std::string> unlock_key(const StoredKey& key, std::string_view password) {
    const auto content = text::read_text_file(key.path);
    if (!content) {
        return Err(content.error().message);
    }
    const auto secret = decrypt_key_file(*content, password, key.path);
    if (!secret) {
        return Err(secret.error().message);
    }
    const auto public_key = crypto::public_key(*secret);
    if (!public_key || crypto::address_of(*public_key) != key.address) {
        return Err(
            fmt::format("key content mismatch: the key in {} does not belong to the account {}",
                        key.path, to_hex0x(key.address)));
    }
    return *secret;
}

Result<void, std::string> change_password(const StoredKey& key, const Hash& secret_key,
                                          std::string_view new_password, ScryptCost cost) {
    return write_key(key.path, encrypt_key_file(secret_key, new_password, cost));
}

}  // namespace otento::keystore
