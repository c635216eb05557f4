// The documents with which the SCIM server describes itself (RFC 7643, sections 5 to 7).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace otento::directory {

/// The most resources in one response.
inline constexpr size_t SCIM_PAGE_MAX = 1'000;

struct DiscoveryDocument {
    std::string_view id;
    std::string json{};
};

// Each function takes the URL of the SCIM endpoint, without a slash at its end.
[[nodiscard]] std::string service_provider_config(std::string_view base_url);
[[nodiscard]] std::vector<DiscoveryDocument> resource_type_documents(std::string_view base_url);
[[nodiscard]] std::vector<DiscoveryDocument> schema_documents(std::string_view base_url);

}  // namespace otento::directory
