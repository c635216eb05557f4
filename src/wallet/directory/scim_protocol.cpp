#include <wallet/directory/scim_protocol.hpp>

#include <common/base/ascii.hpp>
#include <wallet/api/login.hpp>
#include <wallet/directory/scim_discovery.hpp>
#include <wallet/directory/scim_groups.hpp>
#include <wallet/directory/scim_users.hpp>
#include <wallet/users/user_text.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace otento::directory {
namespace {

using ScimResponse = ScimResult<net::HttpResponse>;

constexpr int64_t SCIM_PAGE_DEFAULT = 100;
/// The size of a list after which a page ends early. Only very large groups reach it.
constexpr size_t SCIM_PAGE_BYTES_MAX = size_t{32} << 20;
/// Allows a group with 100,000 members, each of which has a value and a display name.
constexpr jsonrpc::ParseLimits SCIM_BODY_LIMITS{.depth_max = 16, .values_max = 1U << 20};

net::HttpResponse scim_json(std::string body, unsigned status = 200) {
    return {.status = status,
            .content_type = "application/scim+json",
            .body = std::move(body),
            .headers = {{"Cache-Control", "no-store"}}};
}

Err<ScimError> method_not_allowed() {
    return Err(ScimError(405, "this endpoint does not accept the HTTP method"));
}

ScimResult<jsonrpc::Document> parse_body(const net::HttpRequest& http) {
    auto document = jsonrpc::parse(http.body, SCIM_BODY_LIMITS);
    if (!document) {
        return Err(ScimError(INVALID_SYNTAX, fmt::format("cannot parse the body as JSON: {}",
                                                         to_string(document.error()))));
    }
    if (!document->root().is_object()) {
        return Err(ScimError(INVALID_SYNTAX, "the body must be a JSON object"));
    }
    return *std::move(document);
}

/// The parameters of a request, from its query or from the body of a search.
class ScimParameters {
  public:
    explicit ScimParameters(const net::HttpRequest& http, std::optional<jsonrpc::Value> body = {})
        : target_(http.target), body_(body) {}

    [[nodiscard]] Selection selection(const ResourceType& type) const {
        Selection out{.excluded = targets(type, text("excludedAttributes"))};
        if (const std::string included = text("attributes"); !included.empty()) {
            out.included = targets(type, included);
        }
        return out;
    }

    [[nodiscard]] ScimResult<ResourceQuery> query() const {
        TRY(const int64_t start, integer("startIndex", 1));
        TRY(const int64_t count, integer("count", SCIM_PAGE_DEFAULT));
        ResourceQuery out{
            .offset = static_cast<uint64_t>(std::max<int64_t>(start, 1) - 1),
            .count = static_cast<uint64_t>(std::clamp<int64_t>(count, 0, SCIM_PAGE_MAX))};
        if (const std::string filter = text("filter"); !filter.empty()) {
            TRY(out.filter, parse_filter(filter));
        }
        return out;
    }

  private:
    /// Returns a parameter's text. The elements of an array are joined by commas.
    [[nodiscard]] std::string text(std::string_view name) const {
        if (!body_) {
            return api::query_value(target_, name);
        }
        std::string out;
        if (const auto value = member_of(*body_, name)) {
            out = value->text();
            for (const jsonrpc::Value element : *value) {
                out.append(element.text()).push_back(',');
            }
        }
        return out;
    }

    [[nodiscard]] ScimResult<int64_t> integer(std::string_view name, int64_t fallback) const {
        const std::string digits = text(name);
        const char* const last = digits.data() + digits.size();
        const auto [end, error] = std::from_chars(digits.data(), last, fallback);
        if (!digits.empty() && (error != std::errc() || end != last)) {
            return Err(ScimError(INVALID_VALUE, fmt::format("{} must be an integer", name)));
        }
        return fallback;
    }

    static std::vector<Target> targets(const ResourceType& type, std::string_view paths) {
        std::vector<Target> out;
        for (paths = paths.substr(0, FILTER_BYTES_MAX); !paths.empty();) {
            const std::string_view path = paths.substr(0, paths.find(','));
            paths.remove_prefix(std::min(paths.size(), path.size() + 1));
            std::ranges::copy(expand_path(type, users::trim_spaces(path)), std::back_inserter(out));
        }
        return out;
    }

    std::string_view target_;
    std::optional<jsonrpc::Value> body_;
};

jsonrpc::Writer begin_list() {
    jsonrpc::Writer out;
    out.begin_object().key("schemas");
    out.raw(R"(["urn:ietf:params:scim:api:messages:2.0:ListResponse"])");
    out.key("Resources").begin_array();
    return out;
}

struct ListCounts {
    uint64_t total = 0;
    uint64_t start_index = 1;
    uint64_t listed = 0;
};

net::HttpResponse end_list(jsonrpc::Writer& out, const ListCounts& counts) {
    out.end_array().key("totalResults").number(counts.total);
    out.key("startIndex").number(counts.start_index).key("itemsPerPage").number(counts.listed);
    return scim_json(out.end_object().take());
}

/// Lists the matching resources of each type in turn.
ScimResponse list_resources(const ScimContext& context, std::span<const ResourceType* const> types,
                            const ScimParameters& parameters) {
    TRY(ResourceQuery query, parameters.query());
    if (query.filter && types.size() == 1) {
        TRY_VOID(check_filter(*types[0], *query.filter));
    }
    ListCounts counts{.start_index = query.offset + 1};
    jsonrpc::Writer out = begin_list();
    for (const ResourceType* type : types) {
        const Selection selection = parameters.selection(*type);
        TRY(ResourcePage page, find_resources(context, *type, query));
        counts.total += page.total;
        query.offset -= std::min(query.offset, page.total);
        query.count -= page.resources.size();
        for (Resource& resource : page.resources) {
            if (out.size() < SCIM_PAGE_BYTES_MAX) {
                TRY_VOID(write_with_links(out, context, std::move(resource), selection));
                ++counts.listed;
            }
        }
    }
    return end_list(out, counts);
}

ScimResponse search_resources(const ScimContext& context, const net::HttpRequest& http,
                              std::span<const ResourceType* const> types) {
    if (http.method != "POST") {
        return method_not_allowed();
    }
    TRY(const auto body, parse_body(http));
    return list_resources(context, types, ScimParameters(http, body.root()));
}

/// A request to the endpoint of users or groups.
struct ResourceRequest {
    const ScimContext& context;
    const net::HttpRequest& http;
    const ResourceType& type;
    std::string id{};
};

ScimResponse get_resource(const ResourceRequest& request, unsigned status = 200) {
    TRY(Resource resource, load_resource(request.context, request.type, request.id));
    std::string location = resource.text("meta", "location");
    jsonrpc::Writer out;
    TRY_VOID(write_with_links(out, request.context, std::move(resource),
                              ScimParameters(request.http).selection(request.type)));
    net::HttpResponse response = scim_json(out.take(), status);
    response.headers.emplace_back(status == 201 ? "Location" : "Content-Location",
                                  std::move(location));
    return response;
}

/// Calls `change` with the stored resource, while other changes to users and groups wait.
template <typename Change>
ScimResult<void> change_resource(const ResourceRequest& request, const Change& change) {
    return transact_on_users(request.context, [&]() -> ScimResult<void> {
        TRY(const Resource before, load_resource(request.context, request.type, request.id));
        return change(before);
    });
}

ScimResponse post_resource(ResourceRequest request) {
    TRY(const auto body, parse_body(request.http));
    TRY(Resource resource, read_resource(request.type, body.root()));
    const auto create = &request.type == &USER_TYPE ? create_scim_user : create_scim_group;
    TRY(request.id, transact_on_users(request.context, [&] {
            return create(request.context, std::move(resource));
        }));
    return get_resource(request, 201);
}

ScimResponse put_resource(const ResourceRequest& request) {
    TRY(const auto body, parse_body(request.http));
    TRY(Resource after, read_resource(request.type, body.root()));
    after.set("id", request.id);
    TRY_VOID(change_resource(request, [&](const Resource& before) {
        return &request.type == &USER_TYPE
                   ? update_scim_user(request.context, before, after, false)
                   : replace_scim_group(request.context, before, std::move(after));
    }));
    return get_resource(request);
}

ScimResponse patch_resource(const ResourceRequest& request) {
    TRY(const auto body, parse_body(request.http));
    TRY(const auto operations, read_patch(request.type, body.root()));
    const bool is_group = &request.type == &GROUP_TYPE;
    const auto patch = [&](const Resource& before) -> ScimResult<void> {
        if (is_group) {
            return patch_scim_group(request.context, before, operations);
        }
        TRY(const Resource after, apply_patch(before, operations));
        return update_scim_user(request.context, before, after, true);
    };
    TRY_VOID(change_resource(request, patch));
    // Returning a group would mean sending all its members after each added one.
    if (is_group && !ScimParameters(request.http).selection(request.type).included) {
        return scim_json({}, 204);
    }
    return get_resource(request);
}

ScimResponse delete_resource(const ResourceRequest& request) {
    const auto remove = &request.type == &USER_TYPE ? delete_scim_user : delete_scim_group;
    TRY_VOID(change_resource(
        request, [&](const Resource& before) { return remove(request.context, before); }));
    return scim_json({}, 204);
}

ScimResponse serve_resources(const ResourceRequest& request) {
    const std::string& method = request.http.method;
    const ResourceType* const types[] = {&request.type};
    if (request.id == ".search") {
        return search_resources(request.context, request.http, types);
    }
    if (method == "GET") {
        return request.id.empty()
                   ? list_resources(request.context, types, ScimParameters(request.http))
                   : get_resource(request);
    }
    if (request.id.empty()) {
        return method == "POST" ? post_resource(request) : method_not_allowed();
    }
    return method == "PUT"      ? put_resource(request)
           : method == "PATCH"  ? patch_resource(request)
           : method == "DELETE" ? delete_resource(request)
                                : method_not_allowed();
}

ScimResponse serve_documents(const net::HttpRequest& http, std::vector<DiscoveryDocument> documents,
                             std::string_view id) {
    if (http.method != "GET") {
        return method_not_allowed();
    }
    jsonrpc::Writer out = begin_list();
    for (DiscoveryDocument& document : documents) {
        if (equal_ignoring_case(document.id, id)) {
            return scim_json(std::move(document.json));
        }
        out.raw(document.json);
    }
    if (!id.empty()) {
        return Err(ScimError(404, "no document has this ID"));
    }
    return end_list(out, {.total = documents.size(), .listed = documents.size()});
}

}  // namespace

ScimResponse respond_to_scim(const ScimContext& context, const net::HttpRequest& http,
                             std::string_view path) {
    // A base URL that ends with a slash leads to two slashes.
    while (path.starts_with("//")) {
        path.remove_prefix(1);
    }
    const std::string_view endpoint = path.substr(0, path.find('/', 1));
    const std::string id = api::url_decode(path.substr(std::min(path.size(), endpoint.size() + 1)));
    const auto is = [&](std::string_view name) {
        return equal_ignoring_case(endpoint, name) &&
               users::valid_prefix(id, SCIM_VALUE_BYTES_MAX) == id;
    };
    const ResourceType* const types[] = {&USER_TYPE, &GROUP_TYPE};
    for (const ResourceType* type : types) {
        if (is(type->endpoint)) {
            return serve_resources({context, http, *type, id});
        }
    }
    if (is("/.search") && id.empty()) {
        return search_resources(context, http, types);
    }
    if (is("/ServiceProviderConfig")) {
        return serve_documents(http, {{"", service_provider_config(context.base_url)}}, id);
    }
    if (is("/ResourceTypes")) {
        return serve_documents(http, resource_type_documents(context.base_url), id);
    }
    if (is("/Schemas")) {
        return serve_documents(http, schema_documents(context.base_url), id);
    }
    if (is("/Bulk") || is("/Me")) {
        return Err(ScimError(501, "the wallet does not support this endpoint"));
    }
    return Err(ScimError(404, "no SCIM endpoint has this path; /ResourceTypes lists them"));
}

net::HttpResponse scim_error_response(const ScimError& error) {
    jsonrpc::Writer out;
    out.begin_object().key("schemas").raw(R"(["urn:ietf:params:scim:api:messages:2.0:Error"])");
    out.key("status").string(std::to_string(error.status));
    if (!error.type.empty()) {
        out.key("scimType").string(error.type);
    }
    out.key("detail").string(error.detail);
    net::HttpResponse response = scim_json(out.end_object().take(), error.status);
    if (error.status == 401) {
        response.headers.emplace_back("WWW-Authenticate", "Bearer");
    } else if (error.status == 429 || error.status == 503) {
        response.headers.emplace_back("Retry-After", "1");
    }
    return response;
}

}  // namespace otento::directory
