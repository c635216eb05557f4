# The prelude becomes a source: in the order of loading.
set(prelude_names bignumber inspect utils rpc formatters abi contract namespaces shell web3)
list(TRANSFORM prelude_names REPLACE "(.+)" "${CMAKE_CURRENT_SOURCE_DIR}/prelude/\\1.js" OUTPUT_VARIABLE prelude_files)
string(REPLACE ";" "," prelude_argument "${prelude_files}")
set(prelude_source ${CMAKE_CURRENT_BINARY_DIR}/prelude.cpp)
add_custom_command(OUTPUT ${prelude_source}
  COMMAND ${CMAKE_COMMAND} -DOUT=${prelude_source} -DFILES=${prelude_argument} -P ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  DEPENDS ${prelude_files} ${CMAKE_SOURCE_DIR}/cmake/embed.cmake VERBATIM)

otento_module(console DEPS client crypto
  LIBS PkgConfig::mozjs PkgConfig::libedit
  SOURCES engine.cpp line_reader.cpp console.cpp ${prelude_source}
  TESTS engine_test.cpp console_test.cpp)
