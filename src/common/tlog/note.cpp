#include <common/tlog/note.hpp>

#include <common/base/base64.hpp>
#include <common/tlog/lines.hpp>

namespace otento::tlog {
namespace {

constexpr std::string_view SIGNATURE_PREFIX = "\xe2\x80\x94 ";  // An em dash and a space.
constexpr size_t KEY_ID_BYTES = sizeof(uint32_t);
constexpr size_t TIME_BYTES = sizeof(uint64_t);

std::string cosigned_message(uint64_t time_s, std::string_view text) {
    return ("cosignature/v1\ntime " + std::to_string(time_s) + '\n').append(text);
}

std::optional<Signature> parse_signature_line(std::string_view line) {
    if (!line.starts_with(SIGNATURE_PREFIX)) {
        return std::nullopt;
    }
    line.remove_prefix(SIGNATURE_PREFIX.size());
    const size_t space = line.find(' ');
    if (space == std::string_view::npos || !is_key_name(line.substr(0, space))) {
        return std::nullopt;
    }
    const auto bytes = from_base64(line.substr(space + 1));
    if (!bytes || bytes->size() <= KEY_ID_BYTES) {
        return std::nullopt;
    }
    return Signature{std::string(line.substr(0, space)), load_be<uint32_t>(bytes->data()),
                     to_bytes(BytesView(*bytes).subspan(KEY_ID_BYTES))};
}

Err<Error> note_too_large() {
    return malformed("the note exceeds the limit of " + std::to_string(NOTE_BYTES_MAX) + " bytes");
}

}  // namespace

bool Signature::names(const VerifierKey& key) const {
    return name == key.name && key_id == key.id();
}

std::string format_signature(const Signature& signature) {
    Bytes bytes(KEY_ID_BYTES + signature.value.size());
    store_be(bytes.data(), signature.key_id);
    std::ranges::copy(signature.value, bytes.begin() + KEY_ID_BYTES);
    return std::string(SIGNATURE_PREFIX) + signature.name + ' ' + to_base64(bytes) + '\n';
}

Result<std::vector<Signature>, Error> parse_signatures(std::string_view lines) {
    if (lines.size() > NOTE_BYTES_MAX) {
        return note_too_large();
    }
    if (!lines.ends_with('\n')) {
        return malformed("the signature lines are missing or do not end in a newline");
    }
    std::vector<Signature> signatures;
    while (const auto line = take_line(lines)) {
        if (signatures.size() == NOTE_SIGNATURES_MAX) {
            return malformed("the note exceeds the limit of " +
                             std::to_string(NOTE_SIGNATURES_MAX) + " signatures");
        }
        auto signature = parse_signature_line(*line);
        if (!signature) {
            return malformed("signature line " + std::to_string(signatures.size() + 1) +
                             " is not an em dash, a key name and base64 data");
        }
        signatures.push_back(std::move(*signature));
    }
    return signatures;
}

std::string format_note(const Note& note) {
    std::string out = note.text + '\n';
    for (const Signature& signature : note.signatures) {
        out += format_signature(signature);
    }
    return out;
}

Result<Note, Error> parse_note(std::string_view text) {
    if (text.size() > NOTE_BYTES_MAX) {
        return note_too_large();
    }
    if (!is_note_text(text)) {
        return malformed(
            "the note is not UTF-8, or has a control character such as a carriage return");
    }
    const size_t gap = text.rfind("\n\n");
    if (gap == std::string_view::npos) {
        return malformed("the note has no empty line between its text and its signatures");
    }
    TRY(auto signatures, parse_signatures(text.substr(gap + 2)));
    return Note{std::string(text.substr(0, gap + 1)), std::move(signatures)};
}

Signature sign_checkpoint(const SignerKey& key, const Checkpoint& checkpoint) {
    ASSERT(key.verifier().type == KeyType::log);
    return {key.verifier().name, key.verifier().id(),
            to_bytes(key.sign(format_checkpoint(checkpoint)))};
}

Signature cosign_checkpoint(const SignerKey& key, const Checkpoint& checkpoint, uint64_t time_s) {
    ASSERT(key.verifier().type == KeyType::cosigner);
    Bytes value(TIME_BYTES + Ed25519Signature::SIZE);
    store_be(value.data(), time_s);
    std::ranges::copy(key.sign(cosigned_message(time_s, format_checkpoint(checkpoint))),
                      value.begin() + TIME_BYTES);
    return {key.verifier().name, key.verifier().id(), std::move(value)};
}

bool verify_signature(const VerifierKey& key, std::string_view text, const Signature& signature) {
    if (!signature.names(key)) {
        return false;
    }
    const BytesView value = signature.value;
    if (key.type == KeyType::log) {
        return value.size() == Ed25519Signature::SIZE &&
               key.verifies(text, Ed25519Signature::from(value));
    }
    const auto time_s = cosignature_time_s(signature);
    return time_s && key.verifies(cosigned_message(*time_s, text),
                                  Ed25519Signature::from(value.subspan(TIME_BYTES)));
}

std::optional<uint64_t> cosignature_time_s(const Signature& signature) {
    if (signature.value.size() != TIME_BYTES + Ed25519Signature::SIZE) {
        return std::nullopt;
    }
    const auto time_s = load_be<uint64_t>(signature.value.data());
    return time_s <= uint64_t{INT64_MAX} ? std::optional(time_s) : std::nullopt;
}

}  // namespace otento::tlog
