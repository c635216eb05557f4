#include <ledger/permission/call_data.hpp>

#include <common/crypto/keccak.hpp>

namespace otento::permission {

Bytes encode_call(std::string_view signature, const std::vector<Argument>& arguments) {
    constexpr size_t WORD = 32;
    Bytes out;
    if (!signature.empty()) {
        append(out, BytesView(crypto::keccak256(bytes_of(signature))).first(4));
    }
    Bytes texts;
    for (const Argument& argument : arguments) {
        if (const auto* number = std::get_if<uint256>(&argument)) {
            append(out, number->to_be());
            continue;
        }
        const std::string& text = std::get<std::string>(argument);
        append(out, uint256{WORD * arguments.size() + texts.size()}.to_be());
        append(texts, uint256{text.size()}.to_be());
        append(texts, bytes_of(text));
        texts.resize((texts.size() + WORD - 1) / WORD * WORD);
    }
    append(out, texts);
    return out;
}

}  // namespace otento::permission
