#include <tools/archive/rules_file.hpp>

#include <common/base/hex.hpp>
#include <common/crypto/precompiles.hpp>
#include <common/jsonrpc/json.hpp>
#include <common/jsonrpc/writer.hpp>
#include <tools/archive/damage.hpp>

#include <fmt/core.h>

namespace otento::archive {

std::string print_rules_file(std::string_view document) {
    jsonrpc::Writer out;
    out.begin_object();
    out.key("format").number(FORMAT);
    out.key("sha256").string(to_hex(crypto::sha256(bytes_of(document))));
    out.key("document").string(document);
    out.end_object();
    return out.take() + "\n";
}

ToolResult<std::optional<std::string>> read_rules_file(ObjectStore& store) {
    TRY(const auto content, store.read(RULES_FILE));
    if (!content) {
        return std::optional<std::string>();
    }
    const auto parsed = jsonrpc::parse(std::string(as_text(*content)));
    const auto document = parsed ? parsed->root().find("document") : std::nullopt;
    const auto checksum = parsed ? parsed->root().find("sha256") : std::nullopt;
    if (!document || !checksum ||
        checksum->text() != to_hex(crypto::sha256(bytes_of(document->text())))) {
        return Err(damage(
            store, fmt::format("{} is damaged: it does not match its checksum", RULES_FILE)));
    }
    return std::optional(std::string(document->text()));
}

}  // namespace otento::archive
