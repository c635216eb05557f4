# Static checks of the source tree, the scripts and the C++ code.
set(tools ${CMAKE_CURRENT_SOURCE_DIR}/node_modules)
otento_timeout(timeout 600)

add_test(NAME lint.tree COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/tree.mjs ${CMAKE_SOURCE_DIR})
add_test(NAME lint.references COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/references.mjs ${CMAKE_SOURCE_DIR})
add_test(NAME lint.settings COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/settings.mjs)
add_test(NAME lint.translations COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/translations.mjs)
add_test(NAME lint.tables COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/tables.mjs)
add_test(NAME lint.types COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/types.mjs)
add_test(NAME lint.web_format COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/web-format.mjs)
add_test(NAME lint.languages COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/languages.mjs)
add_test(NAME lint.scripts COMMAND ${NODE_PROGRAM} ${tools}/eslint/bin/eslint.js -c tests/lint/eslint.config.mjs
  contracts deploy examples scripts tests web)
add_test(NAME lint.workflows COMMAND ${CMAKE_SOURCE_DIR}/build/tools/bin/actionlint ${CMAKE_SOURCE_DIR}/.github/workflows/ci.yml)
add_test(NAME lint.aws COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/aws.mjs
  ${CMAKE_SOURCE_DIR}/deploy/aws ${CMAKE_SOURCE_DIR}/build/tools/aws/bin/cfn-lint)
add_test(NAME lint.page COMMAND sh -c "$0 node_modules/svelte-check/bin/svelte-check --workspace $1 --tsconfig $1/tsconfig.json && $0 sources.mjs"
  ${NODE_PROGRAM} ${CMAKE_SOURCE_DIR}/web)
set_tests_properties(lint.page PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR}/tests/browser)
set_tests_properties(lint.types lint.scripts PROPERTIES WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  foreach(what format tidy)
    add_test(NAME lint.${what} COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/cpp.mjs ${what} ${CMAKE_BINARY_DIR})
    set_tests_properties(lint.${what} PROPERTIES SKIP_RETURN_CODE 77)
  endforeach()
endif()
get_property(tests DIRECTORY PROPERTY TESTS)
set_tests_properties(${tests} PROPERTIES LABELS lint TIMEOUT ${timeout})
