#include <wallet/directory/feature.hpp>

namespace otento::directory {

api::Feature feature() {
    return {};
}

}  // namespace otento::directory
