#include <wallet/custody/signing_device.hpp>

#include <gtest/gtest.h>

#include <atomic>
#include <latch>
#include <utility>

namespace otento::custody {
namespace {

/// A connection whose signature is the digest itself, unless `before_signing` returns false.
class EchoKey final : public DeviceKey {
  public:
    explicit EchoKey(std::function<bool()> before_signing)
        : before_signing_(std::move(before_signing)) {}

    Result<crypto::Signature, std::string> sign(const Hash& digest) override {
        if (!before_signing_()) {
            return Err(std::string("throttled"));
        }
        return crypto::Signature{.r = uint256::from_be(digest), .s = 1};
    }
    Result<void, std::string> prepare(Use) override { return {}; }
    Result<crypto::PublicKey, std::string> public_key() override { return crypto::PublicKey{}; }
    Result<Bytes, std::string> seal(BytesView) override { return Bytes{}; }
    Result<Bytes, std::string> open(BytesView) override { return Bytes{}; }

  private:
    const std::function<bool()> before_signing_;
};

class SigningDeviceTest : public ::testing::Test {
  protected:
    /// Signs `count` digests and checks their order. Returns the error, or an empty string.
    std::string sign(uint64_t count) {
        std::vector<Hash> digests;
        for (uint64_t i = 0; i < count; ++i) {
            digests.push_back(uint256(i).to_be());
        }
        const auto signatures = device.sign_all(digests);
        if (!signatures) {
            return signatures.error();
        }
        EXPECT_EQ(signatures->size(), count);
        for (uint64_t i = 0; i < signatures->size(); ++i) {
            EXPECT_EQ((*signatures)[i].r, uint256(i));
        }
        return {};
    }

    size_t opened = 0;
    size_t sessions_max = SIZE_MAX;
    std::atomic<size_t> calls = 0;
    /// Decides whether a request succeeds. It gets the number of earlier requests.
    std::function<bool(size_t)> accepts = [](size_t) { return true; };
    SigningDevice device{[this]() -> Result<std::unique_ptr<DeviceKey>, std::string> {
        if (opened == sessions_max) {
            return Err(std::string("no session is left"));
        }
        ++opened;
        return std::make_unique<EchoKey>([this] { return accepts(calls++); });
    }};
};

TEST_F(SigningDeviceTest, has_several_requests_in_progress_for_a_batch) {
    EXPECT_EQ(sign(1), "");
    EXPECT_EQ(opened, 1u);
    calls = 0;
    std::latch together(DEVICE_CONNECTIONS_MAX);
    accepts = [&](size_t call) {
        if (call < DEVICE_CONNECTIONS_MAX) {
            together.arrive_and_wait();
        }
        return true;
    };
    EXPECT_EQ(sign(100), "");
    EXPECT_EQ(calls, 100u);
    EXPECT_EQ(opened, DEVICE_CONNECTIONS_MAX);
}

TEST_F(SigningDeviceTest, finishes_with_the_connections_that_work) {
    accepts = [](size_t call) { return call >= DEVICE_CONNECTIONS_MAX - 1; };
    EXPECT_EQ(sign(100), "");
    EXPECT_EQ(calls, 100 + DEVICE_CONNECTIONS_MAX - 1);
}

TEST_F(SigningDeviceTest, needs_only_one_session) {
    sessions_max = 0;
    EXPECT_EQ(sign(100), "no session is left");
    sessions_max = 1;
    EXPECT_EQ(sign(100), "");
}

TEST_F(SigningDeviceTest, reports_a_failure_and_connects_again) {
    accepts = [](size_t) { return false; };
    EXPECT_EQ(sign(100), "throttled");
    EXPECT_EQ(calls, DEVICE_CONNECTIONS_MAX);
    accepts = [](size_t) { return true; };
    EXPECT_EQ(sign(100), "");
    EXPECT_EQ(opened, 2 * DEVICE_CONNECTIONS_MAX);
}

}  // namespace
}  // namespace otento::custody
