#include <wallet/shop/feature.hpp>

namespace otento::shop {

api::Feature feature() {
    return {};
}

}  // namespace otento::shop
