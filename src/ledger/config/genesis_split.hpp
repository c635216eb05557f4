// Takes the accounts out of a genesis document while it is being read, so that neither a million of
// them nor their text must lie in memory at once.
#pragma once

#include <ledger/config/json_input.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace otento::config {

/// Knows strings and brackets only; what it hands out is parsed by others. A document with a fault
/// comes out as parts of which at least one has a fault.
class GenesisSplitter {
  public:
    /// Receives members of `alloc`, some hundreds at a time, as an object of their own.
    using TakeAccounts = std::function<void(std::string object, JsonOrigin origin)>;

    /// @param name  Of the file, for messages.
    /// @param take  Null: accounts are passed over.
    GenesisSplitter(std::string name, TakeAccounts take)
        : name_(std::move(name)), take_(std::move(take)) {}

    void feed(std::string_view text);

    /// The document without the members of `alloc`, and where its parts stood. After the last
    /// piece.
    [[nodiscard]] std::string take_rest() { return std::move(rest_); }
    [[nodiscard]] JsonOrigin rest_origin() const { return {.name = name_, .seams = seams_}; }

  private:
    void in_string(char c);
    void keep(std::string_view text);
    void hand_over();

    const std::string name_;
    const TakeAccounts take_;
    std::string rest_;
    std::vector<JsonOrigin::Seam> seams_{JsonOrigin::Seam{}};
    JsonOrigin::Seam here_;  ///< Behind what was kept last.

    size_t depth_ = 0;  ///< Open brackets; members of the document have 1.
    bool in_string_ = false;
    bool escaped_ = false;
    std::string last_string_;   ///< Of the document's own members: the name, where a colon follows.
    bool alloc_named_ = false;  ///< The value of `alloc` begins here.

    bool in_accounts_ = false;
    bool behind_comma_ = false;
    std::string accounts_;
    JsonOrigin::Seam accounts_begin_;
};

}  // namespace otento::config
