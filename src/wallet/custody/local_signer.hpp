// A signer that has the keys itself.
#pragma once

#include <ledger/types/transaction.hpp>
#include <wallet/custody/device_key.hpp>
#include <wallet/custody/policy.hpp>
#include <wallet/custody/vault.hpp>

namespace otento::custody {

/// One thread.
class LocalSigner final : public Signer {
  public:
    /// @param master  Of the vault.
    /// @param clock   Outlives this.
    LocalSigner(const Hash& master, PolicyOptions policy, const Clock& clock)
        : vault_(master), policy_(std::move(policy), clock) {}

    [[nodiscard]] Result<NewKey, std::string> make_key(const std::string& owner) override;
    [[nodiscard]] Result<Bytes, SignError> sign(const SignRequest& request) override;

    /// Whatever it is: for the contract itself, before there is one that a policy could name.
    [[nodiscard]] Result<Bytes, std::string> sign_unchecked(const std::string& owner,
                                                            const std::string& stored_key,
                                                            types::Transaction transaction);

  private:
    [[nodiscard]] Result<crypto::Signature, std::string> sign_digest(const std::string& owner,
                                                                     const std::string& stored_key,
                                                                     const Hash& digest);

    const Vault vault_;
    Policy policy_;
    std::unique_ptr<DeviceKey> treasury_device_;  ///< Opened when it is first needed.
};

}  // namespace otento::custody
