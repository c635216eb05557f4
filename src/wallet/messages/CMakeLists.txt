# Generates ids.hpp and the embedded catalogs. Adding or editing a catalog reruns CMake.
file(GLOB catalogs CONFIGURE_DEPENDS catalogs/*.json)
set(generator ${CMAKE_SOURCE_DIR}/scripts/lib/generate-messages.mjs)
set(generated ${CMAKE_CURRENT_BINARY_DIR}/generated)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${generator} ${catalogs})
execute_process(COMMAND ${NODE_PROGRAM} ${generator} ${CMAKE_CURRENT_SOURCE_DIR}/catalogs ${generated}/wallet/messages
  COMMAND_ERROR_IS_FATAL ANY)

otento_module(messages
  DEPS jsonrpc
  LIBS fmt::fmt
  SOURCES message.cpp stored_text.cpp ${generated}/wallet/messages/catalogs.cpp
  TESTS message_test.cpp)
target_include_directories(otento_messages PUBLIC ${generated})
