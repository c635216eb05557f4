// The signer implementation that decrypts and uses private keys in this process.
#pragma once

#include <ledger/types/transaction.hpp>
#include <wallet/custody/daily_limits.hpp>
#include <wallet/custody/policy.hpp>
#include <wallet/custody/signing_device.hpp>
#include <wallet/custody/vault.hpp>

namespace otento::custody {

/// Signs transactions that the policy allows, using keys that the master key decrypts or the
/// treasury key on a device. Not thread-safe.
class LocalSigner final : public Signer {
  public:
    /// Creates a signer whose stored account keys are encrypted with the key `master`. `clock` must
    /// outlive this object.
    LocalSigner(const Hash& master, PolicyOptions policy, const Clock& clock)
        : vault_(master), policy_(std::move(policy)), limits_(policy_, clock) {}

    [[nodiscard]] Result<NewKey, std::string> make_key(const std::string& owner) override;
    [[nodiscard]] Result<Bytes, SignError> sign(const SignRequest& request) override;
    /// Signs all requests of an owner, or none of them.
    [[nodiscard]] std::vector<Result<Bytes, SignError>> sign_all(
        std::span<const SignRequest> requests) override;

    /// Signs any transaction with the owner's key, bypassing the policy. This is needed to deploy
    /// the contract, whose address the policy cannot know yet.
    [[nodiscard]] Result<Bytes, std::string> sign_unchecked(const std::string& owner,
                                                            const std::string& stored_key,
                                                            types::Transaction transaction);

  private:
    /// Returns the private key of an owner other than the treasury.
    [[nodiscard]] Hash derive_account_key(std::string_view owner) const;
    /// Checks a request against the policy, apart from the daily limits.
    [[nodiscard]] Result<AuthorizedCall, SignError> authorize(const SignRequest& request) const;
    /// Signs the requests of one owner, which are those at `positions`, and adds them to the daily
    /// totals. Returns one signed transaction for each position.
    [[nodiscard]] Result<std::vector<Bytes>, SignError> sign_for_owner(
        std::span<const SignRequest> requests, const std::vector<size_t>& positions);
    /// Returns the encoded transactions with the signature of the owner's key.
    [[nodiscard]] Result<std::vector<Bytes>, std::string> sign_transactions(
        const std::string& owner, const std::string& stored_key,
        std::vector<types::Transaction> transactions);
    [[nodiscard]] Result<std::vector<crypto::Signature>, std::string> sign_digests(
        const std::string& owner, const std::string& stored_key, std::span<const Hash> digests);

    const Vault vault_;
    const PolicyOptions policy_;
    DailyLimits limits_;
    /// The treasury key in KMS or on a PKCS#11 token.
    SigningDevice treasury_device_{[key = policy_.treasury_key] { return open_device_key(key); }};
};

}  // namespace otento::custody
