// The interface for creating keys and signing transactions. Private keys never cross it
// unencrypted.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>
#include <wallet/messages/ids.hpp>

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace otento::custody {

/// The owner ID of the treasury key, which holds the contract's administrative roles. The value is
/// stored in the database and must not change.
inline constexpr const char* TREASURY_ID = "office";
/// The owner ID of the payroll key, which mints within an allowance that the treasury has signed.
/// It must not change either. All other key owners are users.
inline constexpr const char* PAYROLL_KEY_ID = "payroll";

/// Returns true for the treasury and the payroll key, and false for a user's ID.
[[nodiscard]] constexpr bool is_company_key(std::string_view owner) noexcept {
    return owner == TREASURY_ID || owner == PAYROLL_KEY_ID;
}

/// A newly created account key.
struct NewKey {
    /// The key as the database stores it: an encrypted private key, or the name of a KMS or PKCS#11
    /// key.
    std::string stored_key{};
    Address address{};
};

/// A request to sign one call to the coin contract.
struct SignRequest {
    /// The owner of the signing key: a user ID, TREASURY_ID or PAYROLL_KEY_ID.
    std::string owner{};
    /// The signing key as the database stores it: an encrypted private key, or the name of a KMS or
    /// PKCS#11 key.
    std::string stored_key{};
    uint64_t nonce = 0;
    uint64_t gas = 0;  ///< The transaction's gas limit.
    Bytes data{};      ///< The ABI-encoded call.
};

/// The reason why a request was not signed.
struct SignError {
    Message text{};  ///< The message that explains why signing failed.
    /// True if the signing policy rejected the request, so retrying it would fail too.
    bool forbidden = false;
};

/// Creates account keys and signs transactions with them.
class Signer {
  public:
    Signer() = default;
    Signer(const Signer&) = delete;
    Signer& operator=(const Signer&) = delete;
    virtual ~Signer() = default;

    /// Creates a signing key for the account `owner`. It cannot be used to sign for another
    /// account. Except for the treasury's, it depends only on the master key, the coin and `owner`.
    [[nodiscard]] virtual Result<NewKey, std::string> make_key(const std::string& owner) = 0;
    /// Returns the signed transaction, encoded for eth_sendRawTransaction.
    [[nodiscard]] virtual Result<Bytes, SignError> sign(const SignRequest& request) = 0;
    /// Signs several transactions and returns one result for each. If one request is not signed,
    /// the caller must discard all results of the same owner, whose nonces would have a gap.
    [[nodiscard]] virtual std::vector<Result<Bytes, SignError>> sign_all(
        std::span<const SignRequest> requests) {
        std::vector<Result<Bytes, SignError>> out;
        for (const SignRequest& request : requests) {
            out.push_back(sign(request));
        }
        return out;
    }
};

}  // namespace otento::custody
