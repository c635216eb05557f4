#include <wallet/api/openapi.hpp>

#include <wallet/api/routes.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using jsonrpc::Writer;

/// Says who may use a route, for each value of the Access enum in order.
constexpr std::string_view ACCESS_TEXT[] = {"Requires no login.", "Requires a logged-in user.",
                                            "Requires the auditor or admin role.",
                                            "Requires the admin role."};

constexpr std::string_view INFO =
    R"({"title":"Otento wallet","version":"1","description":)"
    R"("Amounts are decimal strings, and times are Unix milliseconds. A request field whose value is )"
    R"(null counts as absent, and a number or boolean may also be sent as a string. A request body may )"
    R"(have 64 KiB, or more below /api/admin/. A user who exceeds the rate limit, by default 1000 )"
    R"(requests per second, gets status 429 with a Retry-After header. The header Otento-Language )"
    R"(selects the language of messages and exports."})";
constexpr std::string_view SECURITY_SCHEMES =
    R"({"token":{"type":"http","scheme":"bearer",)"
    R"("description":"An API token, or a token of the identity provider"}})";
constexpr std::string_view ERROR_RESPONSE =
    R"({"description":"An error","content":{"application/json":)"
    R"({"schema":{"$ref":"#/components/schemas/Error"}}}})";

void write_field_schema(Writer& out, const Field& field) {
    using enum Field::Type;
    out.begin_object().key("type");
    if (field.is_list()) {
        out.string("array").key("items").raw(
            field.type == list ? R"({"type":"string"})"
                               : R"({"anyOf":[{"type":"string"},{"type":"object"}]})");
    } else if (field.type == integer) {
        out.string("integer").key("minimum").number(field.min).key("maximum").number(field.max);
    } else {
        out.string(field.type == boolean ? "boolean" : "string");
    }
    if (!field.choices.empty()) {
        write_choices(out, field.choices);
    }
    out.key("description").string(field.description).end_object();
}

void write_parameter(Writer& out, std::string_view place, const Field& field) {
    out.begin_object().key("name").string(field.name).key("in").string(place);
    write_field_schema(out.key("required").boolean(field.required).key("schema"), field);
    out.end_object();
}

void write_request(Writer& out, const Route& route) {
    const bool is_get = route.method == "GET";
    out.key("parameters").begin_array();
    for (const Field& field : is_get ? std::span(route.fields) : std::span<const Field>()) {
        write_parameter(out, "query", field);
    }
    if (route.key != Key::unused) {
        write_parameter(out, "header",
                        {.name = "Idempotency-Key",
                         .description = "Up to 100 bytes. Repeating a request with the same key "
                                        "returns the same result and has no further effect",
                         .required = route.key == Key::required});
    }
    out.end_array();
    if (is_get || route.fields.empty()) {
        return;
    }
    out.key("requestBody").begin_object().key("required").boolean(true).key("content");
    out.begin_object().key(route.accepts_form ? "application/x-www-form-urlencoded"
                                              : "application/json");
    out.begin_object().key("schema").begin_object().key("type").string("object");
    out.key("additionalProperties").boolean(route.accepts_form).key("properties").begin_object();
    for (const Field& field : route.fields) {
        write_field_schema(out.key(field.name), field);
    }
    out.end_object().key("required").begin_array();
    for (const Field& field : route.fields) {
        if (field.required) {
            out.string(field.name);
        }
    }
    out.end_array().end_object().end_object().end_object().end_object();
}

void write_responses(Writer& out, const Route& route, Schemas& schemas) {
    const Viewer nobody;
    Output described(nobody, schemas);
    const std::vector<std::string> types = route.schemas(described);
    const std::string schema = types.empty() ? R"({"type":"string"})"
                               : types.size() == 1
                                   ? types[0]
                                   : fmt::format(R"({{"anyOf":[{}]}})", fmt::join(types, ","));
    const auto write = [&](std::string_view status, std::string_view description) {
        out.key(status).begin_object().key("description").string(description);
        out.key("content").begin_object().key(route.content_type).begin_object();
        out.key("schema").raw(schema).end_object();
        if (route.may_be_empty) {
            out.key("text/plain").raw(R"({"schema":{"type":"string","maxLength":0}})");
        }
        out.end_object().end_object();
    };
    out.key("responses").begin_object();
    write("200", "The result");
    if (route.method != "GET" && described.can_be_pending()) {
        write("202", "The operation waits for the ledger or for approval");
    }
    out.key("default").raw(ERROR_RESPONSE).end_object();
}

void write_operation(Writer& out, const Route& route, Schemas& schemas) {
    out.key(route.method == "GET" ? "get" : "post").begin_object();
    out.key("operationId").string(route.name).key("summary").string(route.summary);
    std::string description(ACCESS_TEXT[static_cast<size_t>(route.access)]);
    if (route.access == Access::anonymous) {
        out.key("security").raw("[]");
    } else if (const std::string_view scope = route.required_scope(); scope.empty()) {
        description += " API tokens cannot use it.";
    } else {
        description += fmt::format(" An API token needs the scope {}.", scope);
    }
    if (!route.alias_of.empty()) {
        description = fmt::format("Deprecated alias of {}. {}", route.alias_of, description);
        out.key("deprecated").boolean(true);
    }
    out.key("description")
        .string(route.details.empty() ? description
                                      : fmt::format("{} {}", route.details, description));
    write_request(out, route);
    write_responses(out, route, schemas);
    out.end_object();
}

/// Returns the schema of error responses, which lists every code with its status and meaning.
std::string error_schema() {
    Writer out;
    out.begin_object().key("type").string("object").key("required").raw(R"(["error","code"])");
    write_field_schema(out.key("properties").begin_object().key("error"),
                       {"error", "A message for users. Its wording may change between releases."});
    Field code{"code",
               "A stable error code on which programs can branch. Later releases may add codes.\n"};
    for (const auto& [one, status] : error_statuses()) {
        code.choices += fmt::format("{}{}", code.choices.empty() ? "" : "|", one.name);
        code.description +=
            fmt::format("\n- `{}` (HTTP {}): {} {}", one.name, status, one.meaning, one.remedy);
    }
    write_field_schema(out.key("code"), code);
    return out.end_object().end_object().take();
}

}  // namespace

std::string openapi_document() {
    std::map<std::string_view, std::vector<const Route*>> by_path;
    for (const Route& route : routes()) {
        by_path[route.path].push_back(&route);
    }
    Schemas schemas{{"Error", error_schema()}};
    Writer out;
    out.begin_object().key("openapi").string("3.1.0").key("info").raw(INFO);
    out.key("security").raw(R"([{"token":[]}])").key("paths").begin_object();
    for (const auto& [path, operations] : by_path) {
        out.key(path).begin_object();
        for (const Route* route : operations) {
            write_operation(out, *route, schemas);
        }
        out.end_object();
    }
    out.end_object().key("components").begin_object().key("securitySchemes").raw(SECURITY_SCHEMES);
    out.key("schemas").begin_object();
    for (const auto& [name, schema] : schemas) {
        out.key(name).raw(schema);
    }
    return out.end_object().end_object().end_object().take();
}

}  // namespace otento::api
