# Embeds ja.po in the program. Editing it reruns CMake.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ja.po)
file(READ ja.po catalog)
set(catalog_source ${CMAKE_CURRENT_BINARY_DIR}/japanese_po.cpp)
file(CONFIGURE OUTPUT ${catalog_source} @ONLY CONTENT [[
// Generated from src/wallet/translation/ja.po.
#include <wallet/translation/catalog.hpp>

std::string_view otento::translation::japanese_po() noexcept {
    return R"~(@catalog@)~";
}
]])

otento_module(translation
  DEPS jsonrpc
  SOURCES catalog.cpp responses.cpp ${catalog_source}
  TESTS catalog_test.cpp)
