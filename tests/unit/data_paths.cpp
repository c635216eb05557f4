// This is the only test source that is compiled with the checkout's absolute path, so that clones
// can share all other objects through the compiler cache.
#include "../../src/common/base/testing/data_paths.hpp"

namespace otento {

std::string test_data_path(std::string_view name) {
    return OTENTO_TEST_DATA "/" + std::string(name);
}

std::string public_vectors_path(std::string_view name) {
    return OTENTO_VECTORS "/" + std::string(name);
}

}  // namespace otento
