# Proof that the module guards bite: what the arrows allow compiles, what they forbid does not.
set(includes ${CMAKE_BINARY_DIR}/include)
set(compile ${CMAKE_CXX_COMPILER} -std=c++23 -fsyntax-only -I${includes}/evm)

add_test(NAME guards.allowed_include_compiles
  COMMAND ${compile} ${CMAKE_CURRENT_SOURCE_DIR}/allowed_include.cpp)
add_test(NAME guards.forbidden_include_does_not_compile
  COMMAND ${compile} ${CMAKE_CURRENT_SOURCE_DIR}/forbidden_include.cpp)
set_tests_properties(guards.forbidden_include_does_not_compile PROPERTIES
  PASS_REGULAR_EXPRESSION "ledger/trie/mpt.hpp.*(No such file|file not found)")

add_test(NAME guards.include_check COMMAND ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/include-check.mjs ${includes})

# The same source links with the module that has the symbol and not with one that must not have it.
set(link ${CMAKE_CXX_COMPILER} -std=c++23 ${CMAKE_CURRENT_SOURCE_DIR}/foreign_symbol.cpp
  -o ${CMAKE_CURRENT_BINARY_DIR}/foreign_symbol)
if(OTENTO_SANITIZE)
  list(APPEND link -fsanitize=${OTENTO_SANITIZE})
endif()
set(base_libraries $<TARGET_FILE:otento_base> -lspdlog -lfmt)
add_test(NAME guards.own_symbol_links COMMAND ${link} $<TARGET_FILE:otento_crypto> $<TARGET_FILE:blst>
  ${base_libraries} -lsecp256k1 -lcrypto -lgmp)
add_test(NAME guards.foreign_symbol_does_not_link COMMAND ${link} $<TARGET_FILE:otento_net> ${base_libraries})
set_tests_properties(guards.foreign_symbol_does_not_link PROPERTIES
  PASS_REGULAR_EXPRESSION "undefined (reference|symbol).*keccak256")
set_tests_properties(guards.own_symbol_links guards.foreign_symbol_does_not_link PROPERTIES
  RESOURCE_LOCK foreign_symbol)
