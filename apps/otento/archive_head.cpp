#include <apps/otento/archive_head.hpp>

#include <apps/otento/program_beside.hpp>

#include <common/jsonrpc/response.hpp>

#include <charconv>
#include <vector>

namespace otento::apps {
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

/// Runs `otento-tools` and returns the last line of its output, or its error message.
Result<std::string, std::string> last_line_of_tool(const std::vector<std::string>& words) {
    const Said said = ask_beside("otento-tools", words);
    const std::string line = said.text.substr(0, said.text.find_last_not_of('\n') + 1);
    std::string last = line.substr(line.rfind('\n') + 1);
    if (said.code != 0) {
        return Err(last.substr(last.starts_with("error: ") ? 7 : 0));
    }
    return last;
}

}  // namespace

lifecycle::ArchiveHead archive_head(const config::NodeOptions& options) {
    if (options.archive.empty()) {
        return {};
    }
    return
        [words = archive_head_command(options)]() -> Result<std::optional<uint64_t>, std::string> {
            TRY(const std::string last, last_line_of_tool(words));
            uint64_t head = 0;
            const char* const end = last.data() + last.size();
            const auto [read, error] = std::from_chars(last.data(), end, head);
            // What it logs where nothing is archived is no number.
            return error == std::errc() && read == end ? std::optional(head) : std::nullopt;
        };
}

lifecycle::ReadArchivedGeneration archived_generation(const config::NodeOptions& options) {
    if (options.archive.empty()) {
        return {};
    }
    std::vector<std::string> words = archive_head_command(options);
    words.emplace_back("--json");
    return [words = std::move(words)]() -> Result<lifecycle::ArchivedGeneration, std::string> {
        TRY(std::string last, last_line_of_tool(words));
        const auto document = jsonrpc::parse(std::move(last));
        if (!document) {
            return Err(std::string("otento-tools did not print JSON; install matching programs"));
        }
        const jsonrpc::Value root = document->root();
        lifecycle::ArchivedGeneration out{.generation =
                                              jsonrpc::number_of<uint64_t>(root, "generation")};
        for (const jsonrpc::Value member : jsonrpc::elements_of(root, "members")) {
            out.members.emplace_back(member.text());
        }
        return out;
    };
}

}  // namespace otento::apps
