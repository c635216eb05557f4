// What was tried and refused, for auditors. Counted by the hour, so that whoever tries a lot fills
// no disk.
#pragma once

#include <wallet/payments/error.hpp>

#include <cstdint>
#include <string>
#include <vector>

namespace otento::payments {

struct Rejection {
    std::string what{};
    std::string user{};  ///< Name; empty: nobody knows who.
    uint64_t count = 0;
    uint64_t last_ms = 0;
};

/// @param what    One of few sentences of ours.
/// @param person  Id, if it is known.
[[nodiscard]] Outcome<void> record_rejection(sql::Database& database, std::string_view what,
                                             const std::string& user);
/// The newest first.
[[nodiscard]] Outcome<std::vector<Rejection>> list_rejections(sql::Database& database,
                                                              int64_t limit);

}  // namespace otento::payments
