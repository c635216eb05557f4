#include <ledger/attestor/settings.hpp>

#include <common/base/hex.hpp>
#include <common/sources/source_check.hpp>
#include <common/text/text_file.hpp>
#include <common/tlog/lines.hpp>

#include <fmt/core.h>

namespace otento::attestor {
namespace {

/// Reads a policy into `settings`, and takes the domain and the generation from its logs.
Result<void, std::string> apply_policy(const std::string& path, Settings& settings) {
    const auto content = text::read_text_file(path, tlog::POLICY_BYTES_MAX);
    if (!content) {
        return Err(content.error().message);
    }
    auto policy = tlog::parse_policy(*content);
    if (!policy) {
        return Err(policy.error().message);
    }
    tlog::Origin& own = settings.origin;
    for (const tlog::PolicyLog& log : policy->logs) {
        const auto origin = tlog::parse_origin(log.key.name);
        const std::string name = "the log " + tlog::quoted_excerpt(log.key.name);
        if (!origin) {
            return Err(fmt::format("{} is not named DOMAIN/{}/GENERATION; use this ledger's policy",
                                   name, to_hex(own.genesis)));
        }
        const auto check = sources::check_source({name, {origin->genesis}}, {own.genesis});
        if (check.is_foreign()) {
            return Err(check.problem + "; use this ledger's policy");
        }
        if (!own.domain.empty() && own.domain != origin->domain) {
            return Err(
                fmt::format("a log has the domain {}, but --attest.domain or another log has "
                            "{}; use one domain",
                            origin->domain, own.domain));
        }
        own.domain = origin->domain;
        own.generation = std::max(own.generation, origin->generation);
    }
    if (!tlog::requires_members(*policy)) {
        return Err(std::string(
            "the policy's quorum needs no cosignature of a member, so the policy cannot protect a "
            "joining node; add the members' keys from otento_attestation, or remove the flag"));
    }
    settings.policy = std::make_shared<const tlog::Policy>(*std::move(policy));
    return {};
}

}  // namespace

Result<Settings, std::string> load_settings(const SettingsFlags& flags, const Hash& genesis) {
    if (!flags.domain.empty() && !tlog::is_domain(flags.domain)) {
        return Err(
            fmt::format("--attest.domain {} is not a domain name: use at most {} letters, "
                        "digits, dots, hyphens and underscores, as in ledger.example.com",
                        tlog::quoted_excerpt(flags.domain), tlog::DOMAIN_BYTES_MAX));
    }
    Settings settings{.origin = {flags.domain, genesis, 0}, .policy = nullptr};
    if (!flags.policy_path.empty()) {
        if (const auto applied = apply_policy(flags.policy_path, settings); !applied) {
            return Err(fmt::format("--attest.policy {}: {}", flags.policy_path, applied.error()));
        }
    }
    if (settings.origin.domain.empty()) {
        settings.origin.domain = tlog::DEFAULT_DOMAIN;
    }
    return settings;
}

}  // namespace otento::attestor
