// Parses SCIM filters (RFC 7644, 3.4.2.2) and the paths of PATCH operations (3.5.2).
#pragma once

#include <wallet/directory/scim_error.hpp>

#include <optional>
#include <vector>

namespace otento::directory {

inline constexpr size_t FILTER_BYTES_MAX = 4'096;
/// The maximum nesting of parentheses and brackets.
inline constexpr int FILTER_DEPTH_MAX = 16;

struct Filter {
    enum class Op {
        all_of,
        any_of,
        negation,
        item,  ///< One item of the attribute `path` matches the operand, as in `emails[type pr]`.
        pr,
        eq,
        ne,
        co,
        sw,
        ew,
        gt,
        ge,
        lt,
        le,
    };
    Op op = Op::pr;
    std::string path{};   ///< The attribute as the client wrote it.
    std::string value{};  ///< The text of the value to compare with.
    std::vector<Filter> operands{};
};

/// Parses a filter. It also accepts two forms that Entra ID sends: a value without quotation marks,
/// and a comparison after brackets, as in `emails[type eq "work"].value eq "a@b"`.
[[nodiscard]] ScimResult<Filter> parse_filter(std::string_view text);

/// The path of a PATCH operation, such as `name.givenName` or `emails[type eq "work"].value`.
struct PatchPath {
    std::string attribute{};  ///< The path without its brackets.
    std::optional<Filter> filter{};
};
[[nodiscard]] ScimResult<PatchPath> parse_patch_path(std::string_view text);

}  // namespace otento::directory
