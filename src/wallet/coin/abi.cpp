#include <wallet/coin/abi.hpp>

#include <common/base/overloaded.hpp>
#include <common/crypto/keccak.hpp>

namespace otento::coin {
namespace {

constexpr size_t WORD = 32;

void append_word(Bytes& out, const uint256& word) {
    append(out, word.to_be());
}

/// Returns the ABI tail of a dynamic argument: its length followed by its content.
Bytes tail_of(const Argument& argument) {
    Bytes out;
    std::visit(Overloaded{
                   [](const uint256&) {},
                   [&out](std::string_view text) {
                       append_word(out, uint256(text.size()));
                       append(out, bytes_of(text));
                       out.resize((out.size() + WORD - 1) / WORD * WORD);
                   },
                   [&out](const Words& words) {
                       append_word(out, uint256(words.size()));
                       for (const uint256& word : words) {
                           append_word(out, word);
                       }
                   },
               },
               argument);
    return out;
}

}  // namespace

Bytes selector_of(std::string_view signature) {
    const Hash hash = topic_of(signature);
    return {hash.begin(), hash.begin() + 4};
}

Hash topic_of(std::string_view signature) {
    return crypto::keccak256(bytes_of(signature));
}

Bytes encode_arguments(const std::vector<Argument>& arguments) {
    Bytes head;
    Bytes tails;
    for (const Argument& argument : arguments) {
        if (const auto* word = std::get_if<uint256>(&argument)) {
            append_word(head, *word);
            continue;
        }
        append_word(head, uint256(WORD * arguments.size() + tails.size()));
        append(tails, tail_of(argument));
    }
    append(head, tails);
    return head;
}

Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments) {
    Bytes out = selector_of(signature);
    append(out, encode_arguments(arguments));
    return out;
}

std::optional<uint256> word_at(BytesView data, size_t index) {
    return data.size() < (index + 1) * WORD
               ? std::nullopt
               : std::optional(uint256::from_be(data.subspan(index * WORD, WORD)));
}

}  // namespace otento::coin
