#include <tools/attest/setup.hpp>

#include <common/base/hex.hpp>
#include <common/base/random.hpp>
#include <common/sources/source_check.hpp>
#include <common/text/text_file.hpp>
#include <common/tlog/lines.hpp>
#include <tools/attest/error_codes.hpp>

#include <fmt/core.h>

#include <algorithm>
#include <sstream>

namespace otento::attest {
namespace {

Err<ToolError> bad_setup(std::string text) {
    return tool_failure(ATTEST_SETUP_INVALID, std::move(text));
}

/// Returns each witness of the plan as "VKEY URL".
ToolResult<std::vector<std::string>> split_witnesses(const std::vector<std::string>& lists) {
    std::vector<std::string> out;
    for (const std::string& list : lists) {
        std::istringstream items(list);
        for (std::string item; std::getline(items, item, ',');) {
            std::string key;
            std::string url;
            std::string surplus;
            std::istringstream(item) >> key >> url >> surplus;
            const auto parsed = tlog::parse_verifier_key(key);
            if (!parsed || parsed->type != tlog::KeyType::cosigner || !surplus.empty() ||
                item.contains('#') ||
                (!url.starts_with("http://") && !url.starts_with("https://"))) {
                return bad_setup(fmt::format(
                    "the witness {} is invalid{}: expected its cosignature key, a space and its "
                    "URL, as in 'example.com/w1+1a2b3c4d+BAbc… https://example.com/w1'",
                    tlog::quoted_excerpt(item), parsed ? "" : " (" + parsed.error().message + ")"));
            }
            out.push_back(key + " " + url);
        }
    }
    return out;
}

/// Returns the lines that define the cosigners `prefix`1, `prefix`2, … and their group.
std::string group_lines(std::string_view group, std::string_view prefix,
                        const std::vector<std::string>& cosigners, uint64_t threshold) {
    std::string out;
    std::string names;
    for (size_t i = 0; i < cosigners.size(); ++i) {
        out += fmt::format("witness {}{} {}\n", prefix, i + 1, cosigners[i]);
        names += fmt::format(" {}{}", prefix, i + 1);
    }
    return out.empty() ? out : fmt::format("\n{}group {} {}{}\n", out, group, threshold, names);
}

}  // namespace

ToolResult<tlog::SignerKey> create_log_key(const std::string& path, const tlog::Origin& origin) {
    if (text::file_exists(path)) {
        return bad_setup(fmt::format(
            "{} exists already, and the witnesses may know only that key; choose another --log-key",
            path));
    }
    tlog::Seed seed;
    secure_random(seed.bytes);
    tlog::SignerKey key(tlog::format_origin(origin), tlog::KeyType::log, seed);
    if (const auto written = text::write_text_file(path, tlog::format_signer_key(key) + "\n", true);
        !written) {
        return bad_setup(written.error().message);
    }
    return key;
}

ToolResult<tlog::SignerKey> read_log_key(const std::string& path) {
    const auto line = text::read_first_line(path);
    if (!line) {
        return bad_setup(line.error().message);
    }
    auto key = tlog::parse_signer_key(*line);
    if (!key || key->verifier().type != tlog::KeyType::log ||
        !tlog::parse_origin(key->verifier().name)) {
        return bad_setup(fmt::format("{} is not a log key; 'otento attest key' creates one", path));
    }
    return *std::move(key);
}

ToolResult<tlog::Policy> read_policy(const std::string& path) {
    const auto content = text::read_text_file(path, tlog::POLICY_BYTES_MAX);
    if (!content) {
        return bad_setup(content.error().message);
    }
    auto policy = tlog::parse_policy(*content);
    if (!policy) {
        return bad_setup(fmt::format("{} is not a valid policy: {}", path, policy.error().message));
    }
    return *std::move(policy);
}

ToolResult<void> check_publisher_setup(const tlog::Policy& policy, const tlog::SignerKey& key) {
    if (std::ranges::find(policy.logs, key.verifier(), &tlog::PolicyLog::key) ==
        policy.logs.end()) {
        return bad_setup(
            fmt::format("the policy does not name the log key; it needs the line 'log {}'",
                        tlog::format_verifier_key(key.verifier())));
    }
    std::vector<tlog::Cosigner> reachable;
    for (size_t i = 0; i < policy.witnesses.size(); ++i) {
        if (policy.witnesses[i].is_member || !policy.witnesses[i].url.empty()) {
            reachable.push_back({.witness = i});
        }
    }
    if (!tlog::quorum_met(policy, reachable)) {
        return bad_setup(
            "the policy's quorum needs a witness that has no URL; add the URL after its key");
    }
    return {};
}

ToolResult<void> check_log_genesis(const tlog::SignerKey& key, const Hash& genesis) {
    const auto origin = tlog::parse_origin(key.verifier().name);
    const auto check = sources::check_source(
        {"the log key " + key.verifier().name, {origin ? origin->genesis : Hash{}}}, {genesis});
    if (check.is_foreign()) {
        return bad_setup(check.problem + "; use this ledger's own key");
    }
    return {};
}

ToolResult<std::string> format_policy(const PolicyPlan& plan) {
    TRY(const auto witnesses, split_witnesses(plan.witnesses));
    const uint64_t quorum = plan.witness_quorum.value_or(witnesses.size() / 2 + 1);
    if (plan.witness_quorum && (quorum == 0 || quorum > witnesses.size())) {
        return bad_setup(
            fmt::format("--witness-quorum must be from 1 to the number of witnesses, which is {}",
                        witnesses.size()));
    }
    std::vector<std::string> members;
    for (const tlog::VerifierKey& key : plan.members) {
        members.push_back(tlog::format_verifier_key(key));
    }
    std::string out = fmt::format("log {}\n", tlog::format_verifier_key(plan.log)) +
                      group_lines("members", "member", members, members.size() / 2 + 1) +
                      group_lines("witnesses", "witness", witnesses, quorum) + "\n";
    if (witnesses.empty()) {
        out += "# This policy has no outside witness, so the operator can sign two histories.\n";
        out += members.empty() ? "quorum none\n" : "quorum members\n";
    } else {
        out += members.empty() ? "quorum witnesses\n"
                               : "group both all members witnesses\nquorum both\n";
    }
    if (const auto parsed = tlog::parse_policy(out); !parsed) {
        return bad_setup("the policy would be invalid: " + parsed.error().message);
    }
    return out;
}

}  // namespace otento::attest
