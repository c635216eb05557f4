# Compiles the permission contracts with solc and embeds the result in a generated C++ file.
set(contracts ${CMAKE_SOURCE_DIR}/contracts)
set(artifact ${CMAKE_CURRENT_BINARY_DIR}/artifact.cpp)
file(GLOB sources CONFIGURE_DEPENDS ${contracts}/permission/*.sol)
add_custom_command(OUTPUT ${artifact}
  COMMAND ${NODE_PROGRAM} ${contracts}/compile.mjs --permission ${artifact}
  DEPENDS ${sources} ${contracts}/compile.mjs ${contracts}/package-lock.json
  VERBATIM)

otento_module(permission_genesis DEPS execution permission
  LIBS fmt::fmt
  SOURCES administrators.cpp contracts.cpp ${artifact}
  TESTS contracts_test.cpp)
