// Trust policies: which logs and cosigners make a checkpoint valid (c2sp.org/tlog-policy, revision
// bdd4bab6 of the C2SP repository).
#pragma once

#include <common/base/result.hpp>
#include <common/tlog/checkpoint.hpp>
#include <common/tlog/error.hpp>
#include <common/tlog/keys.hpp>
#include <common/tlog/note.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::tlog {

/// Maximum size of a policy file, in bytes.
inline constexpr size_t POLICY_BYTES_MAX = size_t{256} << 10;
/// Maximum number of logs, of witnesses and of groups in a policy.
inline constexpr size_t POLICY_ITEMS_MAX = 64;

struct PolicyLog {
    VerifierKey key;  ///< Its name is the log's origin.
    std::string url;  ///< May be empty.
};

/// A cosigner: a member of the cluster or an outside witness.
struct Witness {
    std::string name;  ///< The name within the policy file. Escape it before printing.
    VerifierKey key;
    std::string url;         ///< The submission prefix of c2sp.org/tlog-witness. May be empty.
    bool is_member = false;  ///< The key name is member_key_name() of a log in the policy.
};

struct WitnessGroup {
    std::string name;
    size_t threshold = 0;
    std::vector<std::string> parts;  ///< The names of witnesses and of earlier groups.
};

/// A result of parse_policy().
struct Policy {
    std::vector<PolicyLog> logs;  ///< At least one.
    std::vector<Witness> witnesses;
    std::vector<WitnessGroup> groups;
    std::string quorum;  ///< The name of a witness or group, or "none".
};

/// Parses a policy file. An error names the line.
[[nodiscard]] Result<Policy, Error> parse_policy(std::string_view text);

/// A verified cosignature.
struct Cosigner {
    size_t witness = 0;   ///< An index into Policy::witnesses.
    uint64_t time_s = 0;  ///< When the witness signed, in seconds since 1970.

    friend bool operator==(const Cosigner&, const Cosigner&) = default;
};

/// Returns the policy's witnesses that have cosigned `note`, each once and with its latest time.
/// It ignores unknown keys, and fails if a signature that names a witness's key does not verify.
[[nodiscard]] Result<std::vector<Cosigner>, Error> find_cosigners(const Policy& policy,
                                                                  const Note& note);

/// Returns whether `cosigners` satisfy the policy's quorum. To enforce a maximum age, leave out
/// the cosigners that are too old.
[[nodiscard]] bool quorum_met(const Policy& policy, std::span<const Cosigner> cosigners);
/// Returns whether the members among `cosigners` reach the policy's member threshold, which means
/// that the quorum would be met if every outside witness cosigned too.
[[nodiscard]] bool member_threshold_met(const Policy& policy, std::span<const Cosigner> cosigners);
/// Returns whether the quorum cannot be met without the cosignature of a member.
[[nodiscard]] bool requires_members(const Policy& policy);

/// A checkpoint that satisfies a policy.
struct VerifiedCheckpoint {
    Checkpoint checkpoint;
    std::vector<Cosigner> cosigners;
};

/// Verifies that the signed note `text` is a checkpoint, that the log with its origin has signed
/// it, and that its cosignatures meet the quorum. The caller must check their age.
[[nodiscard]] Result<VerifiedCheckpoint, Error> verify_checkpoint(const Policy& policy,
                                                                  std::string_view text);

}  // namespace otento::tlog
