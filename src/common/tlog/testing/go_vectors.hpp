// Values computed by filippo.io/torchwood v0.9.0 and golang.org/x/mod/sumdb. The tree has 13
// entries, and entry i is the single byte i. The seed of the log's key is 32 bytes of 0x01, and
// that of the witness's key is 32 bytes of 0x02.
#pragma once

#include <string_view>

namespace otento::tlog::testing {

inline constexpr std::string_view GO_LOG_SIGNER =
    "PRIVATE+KEY+example.com/log+9be5d3c6+AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEB";
inline constexpr std::string_view GO_LOG_VERIFIER =
    "example.com/log+9be5d3c6+AYqI4910CfGV/VLbLTy6XXLKZwm/HZQSG/N0iAG0D29c";
inline constexpr std::string_view GO_WITNESS_VERIFIER =
    "example.com/witness+21457d9f+BIE5dw6ofRdfVqNUZsNMfszLjYqRtO43ol32D1uPybOU";
/// The proof of entry 5, with the extra data "extra".
inline constexpr std::string_view GO_PROOF =
    "c2sp.org/tlog-proof@v1\n"
    "extra ZXh0cmE=\n"
    "index 5\n"
    "TzUhLRL5rSA2SSyV8f55uvTse9m+89/6dXnyKT/1RqQ=\n"
    "u7D+sy9kjHP+FwUYvOwfZ1rxt4DcI9b78wt0XByl+hE=\n"
    "m81RJAr0AFFo8DMSG6hb5abtTw5qX6wmIGZym4+/3ss=\n"
    "zHN22R/ntnIJswWRWyGrSg8AcLQFgsdOxALoB0kSpR0=\n"
    "\n"
    "example.com/log\n"
    "13\n"
    "317hMOWiR2ANGQwxB0RY3jwNxY8LDYpqKz3U/X5WlQE=\n"
    "\n"
    "— example.com/log "
    "m+XTxhxa5IO2frh8kgepIFqg+t/vU0fB5VwFiIEeRMWuM3ShpznobSFsn7g9q0Rd7YGB+wcXCpqKDjpRKZ32vedi7Qw=\n"
    "— example.com/witness "
    "IUV9nwAAAABrL9EZM4tC4gK3Q486NlYtRXQ9Th/"
    "YsDw0Iel9lsa35QAkh4RS6tC7M9Wbv4r+q3kr4aCJrdX0EMiryTJS1ffQKJ8uAw==\n";
/// The consistency proof from size 6.
inline constexpr std::string_view GO_CONSISTENCY[] = {
    "S4wSntFMziwIz8Z2bbf4zbEztfaYuN49WJDqf/fwqNE=",
    "u7D+sy9kjHP+FwUYvOwfZ1rxt4DcI9b78wt0XByl+hE=",
    "m81RJAr0AFFo8DMSG6hb5abtTw5qX6wmIGZym4+/3ss=",
    "zHN22R/ntnIJswWRWyGrSg8AcLQFgsdOxALoB0kSpR0=",
};
/// The member seed for a node key of 32 bytes of 0x03, from Go's crypto/hkdf.
inline constexpr std::string_view GO_MEMBER_SEED =
    "a354c76a2a6a3718b48f2535098d1e937f17e07c47c74d628fd18de5fa615701";

}  // namespace otento::tlog::testing
