#include <wallet/notify/feature.hpp>

namespace otento::notify {

api::Feature feature() {
    return {};
}

}  // namespace otento::notify
