// Who signs: keys are made and used behind this, and never come out.
#pragma once

#include <common/base/bytes.hpp>
#include <common/base/result.hpp>

#include <string>

namespace otento::custody {

/// Owner of the key that the contract obeys; all other owners are people.
inline constexpr const char* TREASURY_ID = "office";

struct NewKey {
    std::string stored_key{};  ///< For the database.
    Address address{};
};

/// A call of the coin's contract, which somebody's key has to sign.
struct SignRequest {
    std::string owner{};
    std::string stored_key{};  ///< What the database has for the owner's key.
    uint64_t nonce = 0;
    uint64_t gas = 0;
    Bytes data{};
};

struct SignError {
    std::string text{};      ///< A sentence.
    bool forbidden = false;  ///< By the policy: asked again it says the same.
};

class Signer {
  public:
    Signer() = default;
    Signer(const Signer&) = delete;
    Signer& operator=(const Signer&) = delete;
    virtual ~Signer() = default;

    [[nodiscard]] virtual Result<NewKey, std::string> make_key(const std::string& owner) = 0;
    /// @return  The signed transaction as nodes take it.
    [[nodiscard]] virtual Result<Bytes, SignError> sign(const SignRequest& request) = 0;
};

}  // namespace otento::custody
