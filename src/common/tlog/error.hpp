// The error type of the transparency-log formats.
#pragma once

#include <cstdint>
#include <string>

namespace otento::tlog {

/// Why a text was rejected.
enum class Failure : uint8_t {
    malformed,       ///< The text does not follow its format, or exceeds a limit.
    unknown_log,     ///< No log of the policy has the checkpoint's origin and has signed it.
    bad_signature,   ///< A signature names a key of the policy but does not verify.
    quorum_not_met,  ///< The cosignatures do not satisfy the policy.
    not_included,    ///< The inclusion proof does not lead to the checkpoint's root.
};

struct Error {
    Failure failure = Failure::malformed;
    /// A lower-case clause without a final period. Text from the input is already escaped.
    std::string message;
};

}  // namespace otento::tlog
