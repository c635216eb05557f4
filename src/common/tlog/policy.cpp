#include <common/tlog/policy.hpp>

#include <common/base/printable.hpp>
#include <common/tlog/lines.hpp>
#include <common/tlog/origin.hpp>

#include <algorithm>
#include <set>

namespace otento::tlog {
namespace {

constexpr std::string_view NO_QUORUM = "none";

using Fields = std::vector<std::string_view>;

Fields split_fields(std::string_view line) {
    constexpr std::string_view BLANKS = " \t";
    Fields fields;
    size_t begin = line.find_first_not_of(BLANKS);
    while (begin != std::string_view::npos) {
        const size_t end = std::min(line.find_first_of(BLANKS, begin), line.size());
        fields.push_back(line.substr(begin, end - begin));
        begin = line.find_first_not_of(BLANKS, end);
    }
    return fields;
}

/// Builds a policy line by line. It refers to the text of the lines.
class PolicyParser {
  public:
    Result<void, Error> add_line(std::string_view line) {
        if (std::ranges::any_of(
                line, [](char c) { return (c != '\t' && uint8_t(c) < 0x20) || c == 0x7f; })) {
            return malformed("it has a control character; save the file with Unix line endings");
        }
        const Fields fields = split_fields(line);
        if (fields.empty() || fields[0].starts_with('#')) {
            return {};
        }
        if (fields[0] == "log") {
            return add_log(fields);
        }
        if (fields[0] == "witness") {
            return add_witness(fields);
        }
        if (fields[0] == "group") {
            return add_group(fields);
        }
        if (fields[0] == "quorum") {
            return set_quorum(fields);
        }
        // The line is not quoted, because the file may be a private key given by mistake.
        return malformed("it does not begin with log, witness, group, quorum or #");
    }

    Result<Policy, Error> finish() {
        if (policy_.logs.empty()) {
            return malformed("the policy has no log line");
        }
        if (policy_.quorum.empty()) {
            return malformed("the policy has no quorum line");
        }
        for (Witness& witness : policy_.witnesses) {
            witness.is_member = std::ranges::any_of(policy_.logs, [&](const PolicyLog& log) {
                return member_id(log.key.name, witness.key.name).has_value();
            });
        }
        return std::move(policy_);
    }

  private:
    /// Parses the key of a new log or witness. `others` are the earlier ones of the same kind.
    static Result<VerifierKey, Error> new_key(std::string_view text, KeyType type,
                                              const auto& others) {
        TRY_VOID(check_room(others.size()));
        TRY(VerifierKey key, parse_verifier_key(text));
        if (key.type != type) {
            return malformed("a log needs a key of type 0x01, and a witness one of type 0x04");
        }
        if (std::ranges::any_of(others, [&](const auto& other) {
                return other.key.public_key == key.public_key;
            })) {
            return malformed("an earlier line has the same public key");
        }
        return key;
    }

    static Result<void, Error> check_room(size_t count) {
        if (count >= POLICY_ITEMS_MAX) {
            return malformed("a policy may have at most " + std::to_string(POLICY_ITEMS_MAX) +
                             " lines of this kind");
        }
        return {};
    }

    Result<void, Error> define(std::string_view name) {
        if (name == NO_QUORUM || !defined_.insert(name).second) {
            return malformed("the name " + quoted_excerpt(name) + " is already defined");
        }
        return {};
    }

    Result<void, Error> check_defined(std::string_view name) const {
        if (!defined_.contains(name)) {
            return malformed("no earlier line defines " + quoted_excerpt(name));
        }
        return {};
    }

    Result<void, Error> add_log(const Fields& fields) {
        if (fields.size() != 2 && fields.size() != 3) {
            return malformed("expected: log KEY [URL]");
        }
        TRY(VerifierKey key, new_key(fields[1], KeyType::log, policy_.logs));
        policy_.logs.push_back({std::move(key), std::string(fields.size() == 3 ? fields[2] : "")});
        return {};
    }

    Result<void, Error> add_witness(const Fields& fields) {
        if (fields.size() != 3 && fields.size() != 4) {
            return malformed("expected: witness NAME KEY [URL]");
        }
        TRY(VerifierKey key, new_key(fields[2], KeyType::cosigner, policy_.witnesses));
        TRY_VOID(define(fields[1]));
        policy_.witnesses.push_back({std::string(fields[1]), std::move(key),
                                     std::string(fields.size() == 4 ? fields[3] : ""), false});
        return {};
    }

    Result<void, Error> add_group(const Fields& fields) {
        constexpr size_t FIRST_PART = 3;
        if (fields.size() <= FIRST_PART) {
            return malformed("expected: group NAME all|any|NUMBER NAME...");
        }
        TRY_VOID(check_room(policy_.groups.size()));
        WitnessGroup group{std::string(fields[1]), 0, {}};
        for (const std::string_view part : std::span(fields).subspan(FIRST_PART)) {
            TRY_VOID(check_defined(part));
            if (!grouped_.insert(part).second) {
                return malformed(quoted_excerpt(part) + " is already part of a group");
            }
            group.parts.emplace_back(part);
        }
        if (fields[2] == "all") {
            group.threshold = group.parts.size();
        } else {
            group.threshold = fields[2] == "any" ? 1 : parse_decimal(fields[2]).value_or(0);
        }
        if (group.threshold == 0 || group.threshold > group.parts.size()) {
            return malformed("the threshold must be all, any or a number from 1 to " +
                             std::to_string(group.parts.size()));
        }
        TRY_VOID(define(fields[1]));
        policy_.groups.push_back(std::move(group));
        return {};
    }

    Result<void, Error> set_quorum(const Fields& fields) {
        if (fields.size() != 2) {
            return malformed("expected: quorum NAME");
        }
        if (!policy_.quorum.empty()) {
            return malformed("a policy may have only one quorum line");
        }
        if (fields[1] != NO_QUORUM) {
            TRY_VOID(check_defined(fields[1]));
        }
        policy_.quorum = fields[1];
        return {};
    }

    Policy policy_;
    std::set<std::string_view> defined_;
    std::set<std::string_view> grouped_;
};

Err<Error> bad_signature(const VerifierKey& key) {
    return Err(Error{Failure::bad_signature,
                     "the signature of " + quoted_excerpt(key.name) + " does not verify"});
}

Result<void, Error> check_log_signature(const Policy& policy, const Note& note,
                                        std::string_view origin) {
    bool found = false;
    for (const PolicyLog& log : policy.logs) {
        for (const Signature& signature : note.signatures) {
            if (log.key.name != origin || !signature.names(log.key)) {
                continue;
            }
            if (!verify_signature(log.key, note.text, signature)) {
                return bad_signature(log.key);
            }
            found = true;
        }
    }
    if (!found) {
        return Err(
            Error{Failure::unknown_log,
                  "no log of the policy has signed this checkpoint of " + quoted_excerpt(origin)});
    }
    return {};
}

std::string names_of_absent(const Policy& policy, std::span<const Cosigner> cosigners) {
    std::string names;
    for (size_t i = 0; i < policy.witnesses.size(); ++i) {
        if (std::ranges::find(cosigners, i, &Cosigner::witness) == cosigners.end()) {
            names += names.empty() ? "" : ", ";
            names += printable(policy.witnesses[i].name);
        }
    }
    return names;
}

}  // namespace

Result<Policy, Error> parse_policy(std::string_view text) {
    if (text.size() > POLICY_BYTES_MAX) {
        return malformed("the policy exceeds the limit of " + std::to_string(POLICY_BYTES_MAX) +
                         " bytes");
    }
    PolicyParser parser;
    for (size_t number = 1; !text.empty(); ++number) {
        // The last line may lack its newline.
        const auto line = take_line(text);
        const auto added = parser.add_line(line ? *line : std::exchange(text, {}));
        if (!added) {
            return malformed("line " + std::to_string(number) +
                             " of the policy is invalid: " + added.error().message);
        }
    }
    return parser.finish();
}

Result<std::vector<Cosigner>, Error> find_cosigners(const Policy& policy, const Note& note) {
    std::vector<Cosigner> cosigners;
    for (size_t i = 0; i < policy.witnesses.size(); ++i) {
        const VerifierKey& key = policy.witnesses[i].key;
        std::optional<uint64_t> latest_s;
        for (const Signature& signature : note.signatures) {
            if (!signature.names(key)) {
                continue;
            }
            if (!verify_signature(key, note.text, signature)) {
                return bad_signature(key);
            }
            latest_s = std::max(latest_s.value_or(0), cosignature_time_s(signature).value_or(0));
        }
        if (latest_s) {
            cosigners.push_back({i, *latest_s});
        }
    }
    return cosigners;
}

bool quorum_met(const Policy& policy, std::span<const Cosigner> cosigners) {
    std::set<std::string_view> satisfied{NO_QUORUM};
    for (const Cosigner& cosigner : cosigners) {
        ASSERT(cosigner.witness < policy.witnesses.size());
        satisfied.insert(policy.witnesses[cosigner.witness].name);
    }
    for (const WitnessGroup& group : policy.groups) {
        const auto count = std::ranges::count_if(
            group.parts, [&](const std::string& part) { return satisfied.contains(part); });
        if (static_cast<size_t>(count) >= group.threshold) {
            satisfied.insert(group.name);
        }
    }
    return satisfied.contains(policy.quorum);
}

bool member_threshold_met(const Policy& policy, std::span<const Cosigner> cosigners) {
    std::vector<Cosigner> assumed(cosigners.begin(), cosigners.end());
    for (size_t i = 0; i < policy.witnesses.size(); ++i) {
        if (!policy.witnesses[i].is_member) {
            assumed.push_back({i, 0});
        }
    }
    return quorum_met(policy, assumed);
}

bool requires_members(const Policy& policy) {
    return !member_threshold_met(policy, {});
}

Result<VerifiedCheckpoint, Error> verify_checkpoint(const Policy& policy, std::string_view text) {
    TRY(const Note note, parse_note(text));
    TRY(Checkpoint checkpoint, parse_checkpoint(note.text));
    TRY_VOID(check_log_signature(policy, note, checkpoint.origin));
    TRY(auto cosigners, find_cosigners(policy, note));
    if (!quorum_met(policy, cosigners)) {
        return Err(Error{Failure::quorum_not_met,
                         "the cosignatures do not meet the policy's quorum; these are missing: " +
                             names_of_absent(policy, cosigners)});
    }
    return VerifiedCheckpoint{std::move(checkpoint), std::move(cosigners)};
}

}  // namespace otento::tlog
