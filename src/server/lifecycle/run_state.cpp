#include <server/lifecycle/run_state.hpp>

#include <common/disk/durable_file.hpp>

namespace otento::lifecycle {

void RunState::request_restart() {
    restart_wanted_ = true;
    wake_();
}

void RunState::restart_to_fetch_state(const std::string& marker_path) {
    if (const auto marked = disk::write_durably(marker_path, {}); !marked) {
        failure_.set(
            std::make_shared<const datadir::StartError>(datadir::DISK_FAILED, marked.error()));
    }
    request_restart();
}

void RunState::fail(datadir::StartError error) {
    failure_.set(std::make_shared<const datadir::StartError>(std::move(error)));
    wake_();
}

void RunState::fail_storage(const std::string& reason) {
    if (storage_failure_.get() == nullptr) {
        storage_failure_.set(std::make_shared<const std::string>(reason));
        wake_();
    }
}

std::string RunState::failure() const {
    const auto error = failure_.get();
    return error ? to_string(*error) : std::string();
}

std::string RunState::storage_failure() const {
    const auto text = storage_failure_.get();
    return text ? *text : std::string();
}

}  // namespace otento::lifecycle
