// Signs with a key in KMS or on a PKCS#11 token over several connections at once, because a payroll
// needs one signature for each line and each of them takes a round trip.
#pragma once

#include <wallet/custody/device_key.hpp>

#include <functional>
#include <span>
#include <vector>

namespace otento::custody {

/// The most signing requests that a signer has in progress on a device.
inline constexpr size_t DEVICE_CONNECTIONS_MAX = 8;

/// The connections to one signing key. It opens them when they are needed. Not thread-safe.
class SigningDevice {
  public:
    using Open = std::function<Result<std::unique_ptr<DeviceKey>, std::string>()>;

    explicit SigningDevice(Open open) : open_(std::move(open)) {}

    /// Returns the signature of each digest. A connection that fails is closed, and the others take
    /// over its work. The call fails if none is left, and the next call connects again.
    [[nodiscard]] Result<std::vector<crypto::Signature>, std::string> sign_all(
        std::span<const Hash> digests);

  private:
    /// Opens connections for this number of digests. Only the first one is required.
    [[nodiscard]] Result<void, std::string> connect(size_t digests);

    const Open open_;
    std::vector<std::unique_ptr<DeviceKey>> connections_;
};

}  // namespace otento::custody
