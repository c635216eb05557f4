#include <fleet/cloud/join_tokens.hpp>

#include <common/jsonrpc/response.hpp>
#include <common/jsonrpc/writer.hpp>
#include <common/jwt/sign.hpp>

#include <algorithm>
#include <functional>

namespace otento::cloud {
namespace {

struct SecretVersion {
    bool current = false;
    double created_s = 0;
    std::string id{};
};

SecretVersion secret_version_of(jsonrpc::Value listed) {
    const auto stages = jsonrpc::elements_of(listed, "VersionStages");
    return {.current = std::ranges::any_of(
                stages, [](jsonrpc::Value stage) { return stage.text() == "AWSCURRENT"; }),
            .created_s = jsonrpc::number_of<double>(listed, "CreatedDate"),
            .id = std::string(jsonrpc::text_of(listed, "VersionId"))};
}

}  // namespace

std::string operator_bearer(std::string_view token, const Clock& clock) {
    return jwt::make_token(operator_secret(token),
                           static_cast<int64_t>(clock.unix_ns() / NS_PER_SECOND));
}

Result<std::vector<std::string>, aws::Failure> JoinTokens::list() {
    if (secret_.empty()) {
        return std::vector<std::string>{fixed_};
    }
    auto fetched = fetch();
    if (fetched) {
        last_ = *fetched;
    } else if (!last_.empty()) {
        return last_;
    }
    return fetched;
}

Result<std::vector<std::string>, aws::Failure> JoinTokens::list_versions() {
    std::vector<SecretVersion> versions;
    std::string next;
    do {
        jsonrpc::Writer body;
        body.begin_object().key("SecretId").string(secret_).key("IncludeDeprecated").boolean(true);
        if (!next.empty()) {
            body.key("NextToken").string(next);
        }
        TRY(const auto response, secrets_.call("ListSecretVersionIds", body.end_object().view()));
        for (const jsonrpc::Value listed : jsonrpc::elements_of(response.root(), "Versions")) {
            versions.push_back(secret_version_of(listed));
        }
        const std::string_view more = jsonrpc::text_of(response.root(), "NextToken");
        next = more == next ? std::string_view{} : more;
    } while (!next.empty());
    std::ranges::sort(versions, std::greater{}, [](const SecretVersion& version) {
        return std::tie(version.current, version.created_s, version.id);
    });
    std::vector<std::string> out;
    for (size_t i = 0; i < std::min(versions.size(), TOKEN_VERSIONS_MAX); ++i) {
        out.push_back(versions[i].id);
    }
    return out;
}

Result<std::vector<std::string>, aws::Failure> JoinTokens::fetch() {
    TRY(const std::vector<std::string> versions, list_versions());
    if (versions.empty()) {
        return Err(aws::Failure{.text = "the join token's secret has no value: " + secret_});
    }
    std::vector<std::string> out;
    for (const std::string& version : versions) {
        if (!by_version_.contains(version)) {
            jsonrpc::Writer body;
            body.begin_object().key("SecretId").string(secret_).key("VersionId").string(version);
            TRY(const auto response, secrets_.call("GetSecretValue", body.end_object().view()));
            by_version_[version] = jsonrpc::text_of(response.root(), "SecretString");
        }
        out.push_back(by_version_[version]);
    }
    return out;
}

}  // namespace otento::cloud
