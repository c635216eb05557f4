# Sets up the unit test programs and registers them with ctest.

if(OTENTO_TESTS)
  add_library(otento_test_main OBJECT ${CMAKE_SOURCE_DIR}/tests/unit/main.cpp ${CMAKE_SOURCE_DIR}/tests/unit/data_paths.cpp)
  target_compile_definitions(otento_test_main PRIVATE
    OTENTO_TEST_DATA="${CMAKE_SOURCE_DIR}/tests/data" OTENTO_VECTORS="${OTENTO_VECTORS}")
  target_link_libraries(otento_test_main PRIVATE GTest::gtest otento_options)
endif()

# Makes TARGET a GoogleTest program.
function(otento_test_program target)
  target_link_libraries(${target} PRIVATE otento_test_main otento_warnings otento_options GTest::gtest GTest::gmock)
  otento_test_options(${target})
  if(NOT OTENTO_SANITIZE)
    # Shared libraries such as RocksDB would otherwise call the program's unoptimized copies of the standard library's templates.
    target_link_options(${target} PRIVATE LINKER:--version-script=${CMAKE_SOURCE_DIR}/tests/unit/exports.map)
    target_link_libraries(${target} PRIVATE mimalloc)
  endif()
endfunction()

# otento_unit_tests(program module...) registers one test, MODULE.SUITE, for each suite of a GoogleTest program. One test per case
# would start 1,800 processes.
function(otento_unit_tests program)
  otento_timeout(timeout 300)
  set(suites ${CMAKE_CURRENT_BINARY_DIR}/${program}_suites.cmake)
  file(GENERATE OUTPUT ${suites} CONTENT "set(program [==[$<TARGET_FILE:${program}>]==])
set(name ${program})
set(modules ${ARGN})
set(timeout ${timeout})
set(known [==[${CMAKE_CURRENT_BINARY_DIR}/${program}_known.cmake]==])
include([==[${CMAKE_SOURCE_DIR}/cmake/suites.cmake]==])
")
  set_property(DIRECTORY APPEND PROPERTY TEST_INCLUDE_FILES ${suites})
endfunction()

# Adds the program GROUP_tests with the tests of all modules in src/GROUP. They compile as one unit, for the reason in units.cmake.
function(otento_group_tests group)
  get_property(modules GLOBAL PROPERTY OTENTO_TESTED_${group})
  set(program ${group}_tests)
  add_executable(${program})
  set(sources "")
  set(visible "")
  foreach(module ${modules})
    get_target_property(own ${module}_test SOURCES)
    list(APPEND sources ${own})
    get_property(own GLOBAL PROPERTY OTENTO_TEST_CLOSURE_${module})
    list(APPEND visible ${own})
    target_link_libraries(${program} PRIVATE ${module}_test_settings)
  endforeach()
  list(REMOVE_DUPLICATES sources)
  otento_single_source(${program} ${sources})
  otento_include_root(root ${program} ${visible})
  target_include_directories(${program} PRIVATE ${root})
  add_dependencies(${program} check_includes)
  otento_test_program(${program})
  otento_unit_tests(${program} ${modules})
endfunction()
