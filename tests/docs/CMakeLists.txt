# Checks that the manual matches the programs: its commands run, and its generated pages are current.
otento_timeout(timeout 600)
foreach(name tutorial alerts)
  add_test(NAME docs.${name}
    COMMAND ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.mjs --otento $<TARGET_FILE:otento>)
endforeach()
add_test(NAME docs.reference COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/reference/main.mjs
  --otento $<TARGET_FILE:otento> --manual $<TARGET_FILE:otento-manual>)
set_tests_properties(docs.tutorial docs.alerts docs.reference PROPERTIES
  LABELS docs TIMEOUT ${timeout} WORKING_DIRECTORY ${CMAKE_SOURCE_DIR})
set_tests_properties(docs.tutorial PROPERTIES REQUIRED_FILES $<TARGET_FILE:otento-fleet>)
set_tests_properties(docs.reference PROPERTIES REQUIRED_FILES "$<TARGET_FILE:otento-fleet>;$<TARGET_FILE:otento-wallet>")
set_property(TEST docs.reference APPEND PROPERTY LABELS quick)
