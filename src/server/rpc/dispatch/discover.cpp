#include <server/rpc/dispatch/discover.hpp>

#include <algorithm>

namespace otento::rpc {
namespace {

constexpr std::string_view OBJECT = R"({"type":"object"})";
constexpr std::string_view BOOLEAN = R"({"type":"boolean"})";
constexpr std::string_view TEXT = R"({"type":"string"})";
constexpr std::string_view DATA = R"({"type":"string","pattern":"^0x([0-9a-fA-F]{2})*$"})";
constexpr std::string_view HASH = R"({"type":"string","pattern":"^0x[0-9a-fA-F]{64}$"})";
constexpr std::string_view ADDRESS = R"({"type":"string","pattern":"^0x[0-9a-fA-F]{40}$"})";

/// The JSON schema for each well-known parameter name. Parameters that are not listed accept any
/// value.
constexpr std::pair<std::string_view, std::string_view> SCHEMAS[] = {
    {"address", ADDRESS}, {"blockHash", HASH},       {"transactionHash", HASH}, {"data", DATA},
    {"signature", DATA},  {"password", TEXT},        {"enode", TEXT},           {"full", BOOLEAN},
    {"force", BOOLEAN},   {"call", OBJECT},          {"transaction", OBJECT},   {"filter", OBJECT},
    {"config", OBJECT},   {"stateOverride", OBJECT}, {"blockOverride", OBJECT},
};

std::string_view schema_of(std::string_view name) {
    const auto* const found =
        std::ranges::find(SCHEMAS, name, [](const auto& entry) { return entry.first; });
    return found == std::end(SCHEMAS) ? "{}" : found->second;
}

/// Writes a parameter list such as "address, [block]" as a JSON array of {name, required, schema}.
void write_params(std::string_view list, Writer& out) {
    out.begin_array();
    while (!list.empty()) {
        std::string_view name = list.substr(0, list.find(','));
        list.remove_prefix(std::min(name.size() + 1, list.size()));
        const bool optional = name.find('[') != std::string_view::npos;
        name.remove_prefix(std::min(name.find_first_not_of(" ["), name.size()));
        name = name.substr(0, name.find_first_of(" ]"));
        out.begin_object();
        out.key("name").string(name);
        out.key("required").boolean(!optional);
        out.key("schema").raw(schema_of(name));
        out.end_object();
    }
    out.end_array();
}

void write_method(const Method& method, Writer& out) {
    constexpr std::string_view ARROW = "-> ";
    const size_t arrow = std::min(method.signature.find(ARROW), method.signature.size());
    const std::string_view result =
        method.signature.substr(std::min(arrow + ARROW.size(), method.signature.size()));
    out.begin_object();
    out.key("name").string(method.name);
    out.key("summary").string(method.summary);
    out.key("paramStructure").string("by-position");
    out.key("params");
    write_params(method.signature.substr(0, arrow), out);
    out.key("result").begin_object();
    out.key("name").string("result");
    out.key("description").string(result);
    out.key("schema").raw("{}");
    out.end_object();
    out.end_object();
}

}  // namespace

std::string openrpc_document(std::vector<Method> methods, std::string_view version) {
    std::ranges::sort(methods, {}, &Method::name);
    Writer out;
    out.begin_object();
    out.key("openrpc").string("1.3.2");
    out.key("info").begin_object();
    out.key("title").string("Otento JSON-RPC");
    out.key("version").string(version);
    out.end_object();
    out.key("methods").begin_array();
    for (const Method& method : methods) {
        write_method(method, out);
    }
    out.end_array();
    out.end_object();
    return out.take();
}

}  // namespace otento::rpc
