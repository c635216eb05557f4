// The signer implementation that decrypts and uses private keys in this process.
#pragma once

#include <ledger/types/transaction.hpp>
#include <wallet/custody/device_key.hpp>
#include <wallet/custody/policy.hpp>
#include <wallet/custody/vault.hpp>

namespace otento::custody {

/// Signs transactions that the policy allows, using keys that the master key decrypts or the
/// treasury key on a device. Not thread-safe.
class LocalSigner final : public Signer {
  public:
    /// @param master  The key that encrypts all stored account keys.
    /// @param clock   Must outlive this object.
    LocalSigner(const Hash& master, PolicyOptions policy, const Clock& clock)
        : vault_(master), policy_(std::move(policy), clock) {}

    [[nodiscard]] Result<NewKey, std::string> make_key(const std::string& owner) override;
    [[nodiscard]] Result<Bytes, SignError> sign(const SignRequest& request) override;

    /// Signs any transaction with the owner's key, bypassing the policy. This is needed to deploy
    /// the contract, whose address the policy cannot know yet.
    [[nodiscard]] Result<Bytes, std::string> sign_unchecked(const std::string& owner,
                                                            const std::string& stored_key,
                                                            types::Transaction transaction);

  private:
    [[nodiscard]] Result<crypto::Signature, std::string> sign_digest(const std::string& owner,
                                                                     const std::string& stored_key,
                                                                     const Hash& digest);

    const Vault vault_;
    Policy policy_;
    std::unique_ptr<DeviceKey> treasury_device_;  ///< Opened on first use.
};

}  // namespace otento::custody
