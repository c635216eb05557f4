#include <wallet/users/user_ids.hpp>

#include <fmt/format.h>
#include <common/base/hex.hpp>
#include <common/crypto/keccak.hpp>
#include <numeric>

namespace otento::users {
namespace {

/// Returns an account ID. Keys are derived from it, so its input format must not change.
std::string derive_user_id(const AccountOrigin& origin, uint64_t generation) {
    const std::string text = fmt::format("user\n{}\n{}\n{}\n{}", generation, origin.issuer.size(),
                                         origin.issuer, origin.subject);
    return to_hex(crypto::keccak256(bytes_of(text))).substr(0, 32);
}

}  // namespace

Outcome<std::vector<std::string>> new_user_ids(sql::Database& database,
                                               std::span<const AccountOrigin> origins) {
    std::vector<std::string> out(origins.size());
    std::vector<size_t> open(origins.size());
    std::iota(open.begin(), open.end(), size_t{0});
    for (uint64_t generation = 0; !open.empty(); ++generation) {
        sql::Executions ids;
        for (const size_t i : open) {
            out[i] = derive_user_id(origins[i], generation);
            ids.push_back({out[i]});
        }
        TRY(const auto found,
            database.run_each("SELECT 1 FROM people WHERE id = $1", std::move(ids)));
        std::vector<size_t> taken;
        for (size_t i = 0; i < open.size(); ++i) {
            if (!found[i].empty()) {
                taken.push_back(open[i]);
            }
        }
        open = std::move(taken);
    }
    return out;
}

Outcome<std::string> new_user_id(sql::Database& database, const AccountOrigin& origin) {
    TRY(auto ids, new_user_ids(database, {&origin, 1}));
    return std::move(ids.front());
}

}  // namespace otento::users
