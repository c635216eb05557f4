# Compiles the contract with solc and embeds the result in a generated C++ file.
set(contracts ${CMAKE_SOURCE_DIR}/contracts)
set(artifact ${CMAKE_CURRENT_BINARY_DIR}/artifact.cpp)
add_custom_command(OUTPUT ${artifact}
  COMMAND ${NODE_PROGRAM} ${contracts}/compile.mjs ${artifact}
  DEPENDS ${contracts}/Coin.sol ${contracts}/compile.mjs ${contracts}/package-lock.json
  VERBATIM)

otento_module(coin
  DEPS client types messages
  LIBS fmt::fmt
  SOURCES abi.cpp coin.cpp node_client.cpp ${artifact}
  TESTS coin_test.cpp node_client_test.cpp)
