#include <wallet/api/features.hpp>

namespace otento::api {
namespace {

std::vector<Feature>& installed_features() noexcept {
    static std::vector<Feature> all;
    return all;
}

}  // namespace

void install_features(std::vector<Feature> all) {
    installed_features() = std::move(all);
}

std::span<const Feature> features() noexcept {
    return installed_features();
}

}  // namespace otento::api
