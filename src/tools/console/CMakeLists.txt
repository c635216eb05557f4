# bignumber.js comes from npm, pinned by third_party/npm/package-lock.json.
set(OTENTO_BIGNUMBER_DIR ${CMAKE_SOURCE_DIR}/third_party/npm/node_modules/bignumber.js CACHE PATH
    "Unpacked npm package bignumber.js, for builds without network")
set(bignumber_library ${OTENTO_BIGNUMBER_DIR}/bignumber.js)
if(NOT EXISTS ${bignumber_library})
  message(FATAL_ERROR
    "${bignumber_library} is missing.\n"
    "Run scripts/setup, or:  npm ci --prefix third_party/npm --ignore-scripts\n"
    "or point OTENTO_BIGNUMBER_DIR to an unpacked npm package bignumber.js.")
endif()

# The library and the prelude are embedded in a generated source file, in the order in which they are loaded.
set(prelude_names bignumber_compat inspect utils rpc formatters abi contract namespaces shell web3)
list(TRANSFORM prelude_names REPLACE "(.+)" "${CMAKE_CURRENT_SOURCE_DIR}/prelude/\\1.js" OUTPUT_VARIABLE prelude_files)
string(REPLACE ";" "," prelude_argument "${prelude_files}")
set(prelude_source ${CMAKE_CURRENT_BINARY_DIR}/prelude.cpp)
add_custom_command(OUTPUT ${prelude_source}
  COMMAND ${CMAKE_COMMAND} -DOUT=${prelude_source} -DLIBRARIES=${bignumber_library} -DFILES=${prelude_argument}
    -P ${CMAKE_SOURCE_DIR}/cmake/embed.cmake
  DEPENDS ${bignumber_library} ${prelude_files} ${CMAKE_SOURCE_DIR}/cmake/embed.cmake VERBATIM)

otento_module(console DEPS client crypto
  LIBS PkgConfig::mozjs PkgConfig::libedit
  SOURCES engine.cpp line_reader.cpp console.cpp ${prelude_source}
  TESTS engine_test.cpp console_test.cpp)

if(OTENTO_TESTS)
  add_test(NAME console.bignumber
    COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/bignumber_test.mjs ${bignumber_library})
  set_tests_properties(console.bignumber PROPERTIES LABELS "unit;quick")
endif()
