// The names and stored forms that the files of this module share.
#pragma once

#include <common/base/uint256.hpp>
#include <wallet/store/page.hpp>
#include <wallet/users/users.hpp>

namespace otento::social {

using store::Page;
using users::User;

/// Selects a page of a list.
struct PageRequest {
    std::string after{};  ///< The value of Page::next from the previous page, or empty.
    size_t limit = 20;
};

}  // namespace otento::social
