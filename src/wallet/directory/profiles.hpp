// The details that users keep about themselves, and the list of departments.
#pragma once

#include <wallet/users/users.hpp>

namespace otento::directory {

/// A user's change to their own profile. Fields without a value stay as they are.
struct ProfileChange {
    std::optional<std::string> reading{};
    std::optional<std::string> department{};
    std::optional<std::string> picture{};  ///< A picture in base64, or empty to remove it.
    std::optional<std::string>
        language{};  ///< A language's code, or empty for the company's default.
};
/// Applies a change completely or not at all, and returns the updated user.
[[nodiscard]] Outcome<users::User> change_profile(sql::Database& database,
                                                  const std::string& user_id,
                                                  const ProfileChange& change);

struct Department {
    std::string name{};
    uint64_t users = 0;  ///< The number of enabled users.
};
struct DepartmentQuery {
    std::string text{};   ///< Text that the name must contain, compared in search form.
    std::string after{};  ///< The last name of the previous page.
    size_t limit = 0;
};
/// Returns the departments that have enabled users, sorted by name.
[[nodiscard]] Outcome<std::vector<Department>> list_departments(sql::Database& database,
                                                                const DepartmentQuery& query);

}  // namespace otento::directory
