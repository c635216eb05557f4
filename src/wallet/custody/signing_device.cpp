#include <wallet/custody/signing_device.hpp>

#include <algorithm>
#include <atomic>
#include <optional>
#include <thread>

namespace otento::custody {
namespace {

/// The number of digests for which another connection and its thread are worthwhile.
constexpr size_t DIGESTS_PER_CONNECTION_MIN = 2;

size_t connections_for(size_t digests) {
    return std::clamp<size_t>(digests / DIGESTS_PER_CONNECTION_MIN, 1, DEVICE_CONNECTIONS_MAX);
}

}  // namespace

Result<void, std::string> SigningDevice::connect(size_t digests) {
    while (connections_.size() < connections_for(digests)) {
        auto opened = open_();
        if (!opened) {
            // A token may allow only a few sessions.
            return connections_.empty() ? Err(std::move(opened).error())
                                        : Result<void, std::string>{};
        }
        connections_.push_back(*std::move(opened));
    }
    return {};
}

Result<std::vector<crypto::Signature>, std::string> SigningDevice::sign_all(
    std::span<const Hash> digests) {
    TRY_VOID(connect(digests.size()));
    std::vector<std::optional<crypto::Signature>> signatures(digests.size());
    while (std::ranges::count(signatures, false, &std::optional<crypto::Signature>::has_value) !=
           0) {
        std::vector<std::string> errors(
            std::min(connections_.size(), connections_for(digests.size())));
        std::atomic<size_t> next = 0;
        const auto work = [&](size_t connection) {
            for (size_t i = next++; i < digests.size(); i = next++) {
                if (signatures[i]) {
                    continue;
                }
                auto signature = connections_[connection]->sign(digests[i]);
                if (!signature) {
                    errors[connection] = std::move(signature).error();
                    connections_[connection].reset();
                    return;
                }
                signatures[i] = *signature;
            }
        };
        {
            std::vector<std::jthread> threads;
            for (size_t connection = 1; connection < errors.size(); ++connection) {
                threads.emplace_back(work, connection);
            }
            work(0);
        }
        // If every connection in use has failed, trying the idle ones would only delay the error.
        if (std::ranges::all_of(std::span(connections_).first(errors.size()), std::logical_not{})) {
            connections_.clear();
            return Err(std::move(errors.front()));
        }
        std::erase(connections_, nullptr);
    }
    std::vector<crypto::Signature> out;
    out.reserve(signatures.size());
    for (const std::optional<crypto::Signature>& signature : signatures) {
        out.push_back(*signature);
    }
    return out;
}

}  // namespace otento::custody
