#include <wallet/directory/scim_discovery.hpp>

#include <common/jsonrpc/writer.hpp>
#include <wallet/directory/scim_schema.hpp>

#include <fmt/format.h>

#include <array>

namespace otento::directory {
namespace {

constexpr std::array<std::string_view, 5> VALUE_TYPE_NAMES{"string", "boolean", "dateTime",
                                                           "reference", "complex"};

/// Starts a document with its members `schemas` and `meta`.
jsonrpc::Writer begin_document(std::string_view kind, const std::string& location) {
    jsonrpc::Writer out;
    out.begin_object().key("schemas").begin_array();
    out.string(fmt::format("urn:ietf:params:scim:schemas:core:2.0:{}", kind)).end_array();
    out.key("meta").begin_object().key("resourceType").string(kind);
    out.key("location").string(location).end_object();
    return out;
}

void write_definition(jsonrpc::Writer& out, const ResourceType& type, const Attribute& attribute) {
    const bool is_key = attribute.name == type.key;
    out.begin_object().key("name").string(attribute.name);
    out.key("type").string(VALUE_TYPE_NAMES[static_cast<size_t>(attribute.type)]);
    if (!attribute.description.empty()) {
        out.key("description").string(attribute.description);
    }
    out.key("multiValued").boolean(attribute.multi_valued);
    out.key("required").boolean(is_key);
    out.key("caseExact").boolean(attribute.case_exact);
    out.key("mutability").string(attribute.read_only ? "readOnly" : "readWrite");
    out.key("returned").string("default");
    out.key("uniqueness").string(is_key ? "server" : "none");
    if (attribute.type == ValueType::reference) {
        out.key("referenceTypes").begin_array();
        out.string(&type == &USER_TYPE ? GROUP_TYPE.name : USER_TYPE.name).end_array();
    }
    if (attribute.type == ValueType::complex) {
        out.key("subAttributes").begin_array();
        for (const SubAttribute& part : attribute.parts) {
            write_definition(out, type,
                             {.name = part.name,
                              .type = part.type,
                              .case_exact = part.case_exact,
                              .read_only = attribute.read_only});
        }
        out.end_array();
    }
    out.end_object();
}

DiscoveryDocument schema_document(std::string_view base_url, const ResourceType& type,
                                  Origin origin) {
    const std::string_view id = origin == Origin::core ? type.schema : ENTERPRISE_SCHEMA;
    jsonrpc::Writer out = begin_document("Schema", fmt::format("{}/Schemas/{}", base_url, id));
    out.key("id").string(id);
    out.key("name").string(origin == Origin::core ? type.name : "EnterpriseUser");
    out.key("attributes").begin_array();
    for (const Attribute& attribute : type.attributes) {
        if (attribute.origin == origin) {
            write_definition(out, type, attribute);
        }
    }
    return {.id = id, .json = out.end_array().end_object().take()};
}

}  // namespace

std::string service_provider_config(std::string_view base_url) {
    jsonrpc::Writer out =
        begin_document("ServiceProviderConfig", fmt::format("{}/ServiceProviderConfig", base_url));
    out.key("patch").raw(R"({"supported":true})");
    out.key("filter").raw(fmt::format(R"({{"supported":true,"maxResults":{}}})", SCIM_PAGE_MAX));
    out.key("bulk").raw(R"({"supported":false,"maxOperations":0,"maxPayloadSize":0})");
    for (const std::string_view feature : {"changePassword", "sort", "etag"}) {
        out.key(feature).raw(R"({"supported":false})");
    }
    out.key("authenticationSchemes").begin_array().begin_object();
    out.key("type").string("oauthbearertoken").key("name").string("Bearer token");
    out.key("description").string("The SCIM token that an administrator creates in the wallet.");
    return out.end_object().end_array().end_object().take();
}

std::vector<DiscoveryDocument> resource_type_documents(std::string_view base_url) {
    std::vector<DiscoveryDocument> documents;
    for (const ResourceType* type : {&USER_TYPE, &GROUP_TYPE}) {
        jsonrpc::Writer out = begin_document(
            "ResourceType", fmt::format("{}/ResourceTypes/{}", base_url, type->name));
        out.key("id").string(type->name).key("name").string(type->name);
        out.key("endpoint").string(type->endpoint).key("schema").string(type->schema);
        if (type == &USER_TYPE) {
            out.key("schemaExtensions").begin_array().begin_object();
            out.key("schema").string(ENTERPRISE_SCHEMA).key("required").boolean(false);
            out.end_object().end_array();
        }
        documents.push_back({.id = type->name, .json = out.end_object().take()});
    }
    return documents;
}

std::vector<DiscoveryDocument> schema_documents(std::string_view base_url) {
    return {schema_document(base_url, USER_TYPE, Origin::core),
            schema_document(base_url, USER_TYPE, Origin::enterprise),
            schema_document(base_url, GROUP_TYPE, Origin::core)};
}

}  // namespace otento::directory
