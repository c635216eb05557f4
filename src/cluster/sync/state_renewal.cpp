#include <cluster/sync/state_renewal.hpp>

namespace otento::sync {

StateRenewal::StateRenewal(JoinOptions options, std::function<void()> yield,
                           std::function<void(std::string)> finished)
    : yield_(std::move(yield)), joiner_(std::move(options), std::move(finished)) {
    thread_ = std::thread([this] { run(); });
}

StateRenewal::~StateRenewal() {
    wake_.close();
    thread_.join();
    joiner_.stop();
}

void StateRenewal::run() {
    while (!wake_.closed()) {
        yield_();
        (void)wake_.wait_until(std::chrono::steady_clock::now() + std::chrono::seconds(1));
    }
}

}  // namespace otento::sync
