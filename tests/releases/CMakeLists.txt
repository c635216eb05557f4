# Compatibility with earlier releases. Each test opens the sample of the same name in tests/data/releases.
otento_timeout(timeout 600)
foreach(name 64d5634 ec390ea ffd06e0)
  add_test(NAME releases.${name}
    COMMAND ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/${name}.mjs --otento $<TARGET_FILE:otento>)
  set_tests_properties(releases.${name} PROPERTIES LABELS "releases;quick" TIMEOUT ${timeout})
endforeach()
set_tests_properties(releases.ec390ea releases.ffd06e0 PROPERTIES REQUIRED_FILES "$<TARGET_FILE:otento-fleet>;$<TARGET_FILE:otento-wallet>")
