// Splits the accounts off a genesis file while it is being read, so that the text of a million
// accounts need not be in memory at once.
#pragma once

#include <ledger/config/json_input.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace otento::config {

/// Splits a genesis file into batches of accounts and the remaining text. It tracks only strings
/// and brackets and does not validate JSON. If the file has a syntax error, at least one of the
/// parts has one too.
class GenesisSplitter {
  public:
    /// Callback that receives a batch of `alloc` entries as a JSON object, with the batch's
    /// position in the file.
    using TakeAccounts = std::function<void(std::string object, JsonOrigin origin)>;

    /// Creates a splitter that passes batches of accounts to `take`, or skips the accounts if
    /// `take` is null. `name` is the file name for error messages.
    GenesisSplitter(std::string name, TakeAccounts take)
        : name_(std::move(name)), take_(std::move(take)) {}

    void feed(std::string_view text);

    /// Returns the file's text without the entries of `alloc`. Call it after the last feed().
    /// rest_origin() maps this text back to positions in the file.
    [[nodiscard]] std::string take_rest() { return std::move(rest_); }
    [[nodiscard]] JsonOrigin rest_origin() const { return {.name = name_, .seams = seams_}; }

  private:
    void in_string(char c);
    void keep(std::string_view text);
    void flush_accounts();

    const std::string name_;
    const TakeAccounts take_;
    std::string rest_;
    std::vector<JsonOrigin::Seam> seams_{JsonOrigin::Seam{}};
    JsonOrigin::Seam here_;  ///< The position in the file just after the text processed so far.

    /// Current JSON nesting depth, which is 1 directly inside the top-level object.
    size_t depth_ = 0;
    bool in_string_ = false;
    bool escaped_ = false;
    std::string last_string_;   ///< The last top-level string, which is a key if a colon follows.
    bool alloc_named_ = false;  ///< True if the next value belongs to the key `alloc`.

    bool in_accounts_ = false;
    bool after_comma_ = false;
    std::string accounts_;
    JsonOrigin::Seam accounts_begin_;
};

}  // namespace otento::config
