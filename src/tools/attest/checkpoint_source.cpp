#include <tools/attest/checkpoint_source.hpp>

#include <common/text/text_file.hpp>
#include <common/tlog/note.hpp>
#include <common/tlog/proof.hpp>
#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>

namespace otento::attest {

ToolResult<std::optional<std::string>> read_archive_checkpoint(archive::ObjectStore& store) {
    TRY(const auto content, store.read(CHECKPOINT_FILE));
    return content ? std::optional(std::string(as_text(*content))) : std::nullopt;
}

ToolResult<std::vector<tlog::TreeHead>> read_earlier_checkpoints(archive::ObjectStore& store,
                                                                 std::string_view origin) {
    constexpr size_t READS_MAX = 1'000;
    TRY(auto files, store.list(CHECKPOINTS_FOLDER));
    std::ranges::sort(files, std::greater{}, [](const archive::StoredFile& file) {
        return std::pair(file.name.size(), std::string_view(file.name));
    });
    std::vector<tlog::TreeHead> out;
    for (size_t i = 0; i < files.size(); i += (files.size() + READS_MAX - 1) / READS_MAX) {
        TRY(const auto content, store.read(files[i].name));
        const auto checkpoint = content ? checkpoint_in(as_text(*content)) : std::nullopt;
        if (checkpoint && checkpoint->origin == origin) {
            out.push_back(checkpoint->tree);
        }
    }
    return out;
}

ToolResult<std::string> read_checkpoint_file(const std::string& path) {
    auto content = text::read_text_file(path, tlog::PROOF_BYTES_MAX);
    if (!content) {
        return tool_failure(ATTEST_SETUP_INVALID, content.error().message);
    }
    auto file = tlog::parse_proof(*content);
    std::string note = file ? std::move(file->note) : *std::move(content);
    if (!checkpoint_in(note)) {
        return tool_failure(
            ATTEST_SETUP_INVALID,
            fmt::format("{} is neither a signed checkpoint nor a proof file", path));
    }
    return note;
}

std::optional<tlog::Checkpoint> checkpoint_in(std::string_view note) {
    const auto parsed = tlog::parse_note(note);
    if (!parsed) {
        return std::nullopt;
    }
    auto checkpoint = tlog::parse_checkpoint(parsed->text);
    return checkpoint ? std::optional(*std::move(checkpoint)) : std::nullopt;
}

std::optional<tlog::Checkpoint> signed_by(const tlog::VerifierKey& key, std::string_view note) {
    const auto parsed = tlog::parse_note(note);
    const auto is_valid = [&](const tlog::Signature& signature) {
        return signature.names(key) && tlog::verify_signature(key, parsed->text, signature);
    };
    return parsed && std::ranges::any_of(parsed->signatures, is_valid) ? checkpoint_in(note)
                                                                       : std::nullopt;
}

}  // namespace otento::attest
