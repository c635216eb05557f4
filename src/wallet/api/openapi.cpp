#include <wallet/api/openapi.hpp>

#include <common/base/ascii.hpp>
#include <wallet/api/routes.hpp>

#include <fmt/format.h>

#include <algorithm>

namespace otento::api {
namespace {

using jsonrpc::Writer;

/// The sentence in the OpenAPI document that says who may use a route, for each value of the Access
/// enum in order.
constexpr std::string_view ACCESS_TEXT[] = {"Requires no login.", "Requires a logged-in user.",
                                            "Requires the auditor or admin role.",
                                            "Requires the admin role."};

void write_schema(Writer& out, const Field& field) {
    out.begin_object();
    if (field.is_list) {
        out.key("type").string("array");
        out.key("items").begin_object().key("type").string("string").end_object();
    } else {
        out.key("type").string("string");
    }
    out.key("description").string(field.description);
    out.end_object();
}

void write_parameters(Writer& out, const Route& route) {
    out.key("parameters").begin_array();
    for (const Field& field : route.fields) {
        out.begin_object();
        out.key("name").string(field.name);
        out.key("in").string("query");
        out.key("required").boolean(field.required);
        out.key("schema");
        write_schema(out, field);
        out.end_object();
    }
    out.end_array();
}

void write_body(Writer& out, const Route& route) {
    out.key("requestBody").begin_object().key("content").begin_object();
    out.key("application/json").begin_object().key("schema").begin_object();
    out.key("type").string("object");
    out.key("properties").begin_object();
    for (const Field& field : route.fields) {
        out.key(field.name);
        write_schema(out, field);
    }
    out.end_object().key("required").begin_array();
    for (const Field& field : route.fields) {
        if (field.required) {
            out.string(field.name);
        }
    }
    out.end_array().end_object().end_object().end_object().end_object();
}

void write_operation(Writer& out, const Route& route) {
    std::string method(route.method);
    std::ranges::transform(method, method.begin(), lower);
    out.key(method).begin_object();
    out.key("summary").string(route.description);
    const std::string_view access = ACCESS_TEXT[static_cast<size_t>(route.access)];
    if (route.alias_of.empty()) {
        out.key("description").string(access);
    } else {
        out.key("description")
            .string(fmt::format("Deprecated alias of {}. {}", route.alias_of, access));
        out.key("deprecated").boolean(true);
    }
    route.method == "GET" ? write_parameters(out, route) : write_body(out, route);
    out.key("responses").begin_object();
    out.key("200").begin_object().key("description").string(route.response_description);
    out.key("content").begin_object().key(route.content_type).begin_object().end_object();
    out.end_object().end_object();
    out.key("default").begin_object();
    out.key("description").string("An error, with a message and a stable code.");
    out.key("content").begin_object().key("application/json").begin_object();
    out.key("schema").begin_object().key("$ref").string("#/components/schemas/Error").end_object();
    out.end_object().end_object().end_object();
    out.end_object().end_object();
}

/// Writes the schema of error responses, which lists every code with its status and meaning.
void write_error_schema(Writer& out) {
    out.begin_object().key("type").string("object");
    out.key("required").begin_array().string("error").string("code").end_array();
    out.key("properties").begin_object();
    out.key("error");
    write_schema(
        out,
        {"error", "An error message to show to users. Its wording may change between releases."});
    out.key("code").begin_object().key("type").string("string");
    std::string description =
        "A stable error code on which programs can branch. Later releases may add codes.\n";
    out.key("enum").begin_array();
    for (const auto& [code, status] : error_statuses()) {
        out.string(code.name);
        description +=
            fmt::format("\n- `{}` (HTTP {}): {} {}", code.name, status, code.meaning, code.remedy);
    }
    out.end_array().key("description").string(description);
    out.end_object().end_object().end_object();
}

}  // namespace

std::string openapi_document() {
    Writer out;
    out.begin_object();
    out.key("openapi").string("3.1.0");
    out.key("info").begin_object();
    out.key("title").string("Otento wallet");
    out.key("version").string("1");
    out.key("description")
        .string(
            "A field whose value is null counts as absent. A request body may have 64 KiB, or more "
            "below /api/admin/. A user who exceeds the rate limit, by default 1000 requests per "
            "second, gets status 429 with a Retry-After header.");
    out.end_object();
    out.key("components").begin_object().key("schemas").begin_object().key("Error");
    write_error_schema(out);
    out.end_object().end_object();
    out.key("paths").begin_object();
    const std::span<const Route> all = routes();
    for (size_t i = 0; i < all.size(); ++i) {
        const auto same = [&](const Route& other) { return other.path == all[i].path; };
        if (std::ranges::any_of(all.first(i), same)) {
            continue;  // This path was written together with its first route.
        }
        out.key(all[i].path).begin_object();
        for (const Route& route : all) {
            if (same(route)) {
                write_operation(out, route);
            }
        }
        out.end_object();
    }
    return out.end_object().end_object().take();
}

}  // namespace otento::api
