#include <server/commands/archive_reader.hpp>

#include <common/base/hex.hpp>
#include <common/jsonrpc/response.hpp>

#include <charconv>
#include <vector>

namespace otento::commands {

namespace {

std::vector<std::string> archive_head_command(const config::NodeOptions& options) {
    std::vector<std::string> words{"archive", "head", options.archive};
    for (const auto& [flag, value] : {std::pair("--endpoint", options.archive_endpoint),
                                      std::pair("--region", options.archive_region)}) {
        if (!value.empty()) {
            words.insert(words.end(), {flag, value});
        }
    }
    return words;
}

/// Returns the last line of a program's output. If the program failed, that line is the error.
Result<std::string, std::string> last_line(const ProgramOutput& output) {
    const std::string text = output.text.substr(0, output.text.find_last_not_of('\n') + 1);
    std::string last = text.substr(text.rfind('\n') + 1);
    if (output.code != 0) {
        return Err(last.substr(last.starts_with("error: ") ? 7 : 0));
    }
    return last;
}

}  // namespace

Result<std::optional<uint64_t>, std::string> parse_archive_head(const ProgramOutput& output) {
    TRY(const std::string last, last_line(output));
    uint64_t head = 0;
    const char* const end = last.data() + last.size();
    const auto [read, error] = std::from_chars(last.data(), end, head);
    // For an empty archive, the command prints a log line instead of a number.
    return error == std::errc() && read == end ? std::optional(head) : std::nullopt;
}

Result<lifecycle::ArchivedGeneration, std::string> parse_archived_generation(
    const ProgramOutput& output) {
    TRY(std::string last, last_line(output));
    const auto document = jsonrpc::parse(std::move(last));
    if (!document) {
        return Err(
            std::string("otento-tools did not print JSON; install the same version of otento and "
                        "otento-tools"));
    }
    const jsonrpc::Value root = document->root();
    lifecycle::ArchivedGeneration out{.generation =
                                          jsonrpc::number_of<uint64_t>(root, "generation")};
    for (const jsonrpc::Value member : jsonrpc::elements_of(root, "members")) {
        out.members.emplace_back(member.text());
    }
    if (const auto genesis = fixed_from_hex<Hash::SIZE>(jsonrpc::text_of(root, "genesis"))) {
        out.ledger = {.genesis = *genesis,
                      .chain_id = jsonrpc::number_of<uint64_t>(root, "chainId")};
        out.head = jsonrpc::number_of<uint64_t>(root, "number");
    }
    return out;
}

lifecycle::ArchiveHead archive_head(const config::NodeOptions& options) {
    if (options.archive.empty()) {
        return {};
    }
    return [words = archive_head_command(options)] {
        return parse_archive_head(run_sibling("otento-tools", words));
    };
}

lifecycle::ReadArchivedGeneration archived_generation(const config::NodeOptions& options) {
    if (options.archive.empty()) {
        return {};
    }
    std::vector<std::string> words = archive_head_command(options);
    words.emplace_back("--json");
    return [words = std::move(words), location = options.archive] {
        auto out = parse_archived_generation(run_sibling("otento-tools", words));
        if (out) {
            out->location = location;
        }
        return out;
    };
}

}  // namespace otento::commands
