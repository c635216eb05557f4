# Regression tests for files, flags and requests that Otento once handled incorrectly. Each file covers one topic.
# The tests reserve their own loopback ports, so they can run in parallel with other tests.
otento_timeout(timeout 300)
function(otento_cases topic file)
  add_test(NAME cases.${topic}
    COMMAND ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${file} --otento $<TARGET_FILE:otento>)
  set_tests_properties(cases.${topic} PROPERTIES LABELS "cases;quick" TIMEOUT ${timeout})
endfunction()

otento_cases(flags flags.mjs)
otento_cases(genesis genesis.mjs)
otento_cases(keys keys.mjs)
otento_cases(node-lists node-lists.mjs)
otento_cases(output output.mjs)
otento_cases(permissions permissions.mjs)
otento_cases(rpc rpc.mjs)
set_tests_properties(cases.output PROPERTIES REQUIRED_FILES "$<TARGET_FILE:otento-fleet>;$<TARGET_FILE:otento-wallet>")
