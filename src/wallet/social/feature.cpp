#include <wallet/social/feature.hpp>

namespace otento::social {

api::Feature feature() {
    return {};
}

}  // namespace otento::social
