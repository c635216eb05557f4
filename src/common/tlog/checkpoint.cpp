#include <common/tlog/checkpoint.hpp>

#include <common/base/base64.hpp>
#include <common/tlog/keys.hpp>
#include <common/tlog/lines.hpp>

namespace otento::tlog {

std::string format_checkpoint(const Checkpoint& checkpoint) {
    return checkpoint.origin + '\n' + std::to_string(checkpoint.tree.size) + '\n' +
           to_base64(checkpoint.tree.root) + '\n';
}

Result<Checkpoint, Error> parse_checkpoint(std::string_view text) {
    const auto origin = take_line(text);
    const auto size_line = take_line(text);
    const auto root_line = take_line(text);
    if (!origin || !size_line || !root_line || !text.empty()) {
        return malformed("a checkpoint must have exactly three lines: origin, size and root hash");
    }
    if (!is_key_name(*origin)) {
        return malformed("the checkpoint's origin is not a valid key name");
    }
    const auto size = parse_decimal(*size_line);
    if (!size) {
        return malformed("the checkpoint's size is not a decimal number");
    }
    const auto root = parse_hash(*root_line);
    if (!root) {
        return malformed("the checkpoint's root is not 32 bytes in base64");
    }
    return Checkpoint{std::string(*origin), {*size, *root}};
}

}  // namespace otento::tlog
