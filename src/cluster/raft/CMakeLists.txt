include(sources.cmake)
otento_module(raft DEPS base
  SOURCES ${RAFT_SOURCES}
  TESTS codec_test.cpp compaction_test.cpp crash_test.cpp election_test.cpp forgetful_test.cpp log_index_test.cpp membership_test.cpp
    options_test.cpp replication_test.cpp schedule_test.cpp transfer_test.cpp
  TEST_SOURCES testing/checker.cpp testing/cluster.cpp testing/driver.cpp testing/schedule.cpp)

# The engine again with deliberate faults, which the checks must notice.
if(OTENTO_TESTS)
  add_executable(raft_mutation_test ${RAFT_SOURCES} testing/checker.cpp testing/cluster.cpp
    testing/driver.cpp testing/schedule.cpp mutation_test.cpp)
  target_compile_definitions(raft_mutation_test PRIVATE OTENTO_MUTATIONS)
  target_include_directories(raft_mutation_test PRIVATE ${CMAKE_BINARY_DIR}/include/raft_test)
  target_link_libraries(raft_mutation_test PRIVATE otento_base)
  otento_test_program(raft_mutation_test)
  otento_unit_tests(raft_mutation_test raft)
endif()
