#include <wallet/treasury/feature.hpp>

namespace otento::treasury {

api::Feature feature() {
    return {};
}

}  // namespace otento::treasury
