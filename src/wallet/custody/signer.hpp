// The interface for creating keys and signing transactions. Private keys never cross it
// unencrypted.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>

namespace otento::custody {

/// The owner ID of the treasury key, which holds the contract's administrative roles. All other key
/// owners are users. The value is stored in the database and must not change.
inline constexpr const char* TREASURY_ID = "office";

/// A newly created account key.
struct NewKey {
    /// The value to store in the database: the encrypted key, or the name of a device key.
    std::string stored_key{};
    Address address{};
};

/// A request to sign one call to the coin contract.
struct SignRequest {
    std::string owner{};       ///< The ID of the user whose key signs, or TREASURY_ID.
    std::string stored_key{};  ///< The owner's encrypted key or device key name.
    uint64_t nonce = 0;
    uint64_t gas = 0;  ///< The transaction's gas limit.
    Bytes data{};      ///< The ABI-encoded call.
};

/// The reason why a request was not signed.
struct SignError {
    std::string text{};      ///< The error message.
    bool forbidden = false;  ///< True if the policy rejected the request, so a retry fails too.
};

/// Creates account keys and signs transactions with them.
class Signer {
  public:
    Signer() = default;
    Signer(const Signer&) = delete;
    Signer& operator=(const Signer&) = delete;
    virtual ~Signer() = default;

    /// Creates a key that can only be used for `owner`.
    [[nodiscard]] virtual Result<NewKey, std::string> make_key(const std::string& owner) = 0;
    /// Returns the signed transaction, encoded for eth_sendRawTransaction.
    [[nodiscard]] virtual Result<Bytes, SignError> sign(const SignRequest& request) = 0;
};

}  // namespace otento::custody
