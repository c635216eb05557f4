# Sets up the unit test programs and registers them with ctest.

if(OTENTO_TESTS)
  add_custom_target(unit_tests COMMENT "All test programs of modules")
  add_library(otento_test_main OBJECT ${CMAKE_SOURCE_DIR}/tests/unit/main.cpp ${CMAKE_SOURCE_DIR}/tests/unit/data_paths.cpp)
  target_compile_definitions(otento_test_main PRIVATE
    OTENTO_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data" OTENTO_VECTORS="${OTENTO_VECTORS}")
  target_link_libraries(otento_test_main PRIVATE GTest::gtest otento_options)
endif()

# otento_unit_tests(program prefix) registers one test per suite of the program. One test per case would start 1,800 processes.
function(otento_unit_tests program prefix)
  target_link_libraries(${program} PRIVATE otento_test_main GTest::gtest GTest::gmock)
  otento_test_options(${program})
  add_dependencies(unit_tests ${program})
  otento_timeout(timeout 300)
  set(suites ${CMAKE_CURRENT_BINARY_DIR}/${program}_suites.cmake)
  file(GENERATE OUTPUT ${suites} CONTENT "set(program [==[$<TARGET_FILE:${program}>]==])
set(name ${program})
set(prefix ${prefix})
set(timeout ${timeout})
set(known [==[${CMAKE_CURRENT_BINARY_DIR}/${program}_known.cmake]==])
include([==[${CMAKE_SOURCE_DIR}/cmake/suites.cmake]==])
")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${suites})
endfunction()
