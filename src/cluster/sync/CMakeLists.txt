otento_module(sync
  DEPS consensus p2p config tlog
  LIBS resolv
  SOURCES known_logs.cpp join_response.cpp block_fetch.cpp cosignature_tally.cpp damaged_chain.cpp dialer.cpp bootstrapper.cpp bootstrap_protocol.cpp generation.cpp handoff.cpp join_file.cpp join_names.cpp
    joiner.cpp log_coverage.cpp member_directory.cpp member_discovery.cpp member_identity.cpp requests.cpp service_records.cpp state_fetch.cpp state_renewal.cpp
    state_server.cpp history_fetch.cpp archive_start.cpp
  TESTS known_logs_test.cpp block_fetch_test.cpp cosignature_tally_test.cpp damaged_chain_test.cpp bootstrap_protocol_test.cpp handoff_test.cpp join_names_test.cpp join_test.cpp
    log_coverage_test.cpp member_directory_test.cpp member_discovery_test.cpp member_identity_test.cpp service_records_test.cpp state_fetch_test.cpp state_transfer_test.cpp
    archive_start_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../../common/disk/testing/sim_disk.cpp)

# Builds the bootstrap protocol again with deliberate faults, which its simulation must detect.
if(OTENTO_TESTS)
  add_executable(bootstrap_fault_test bootstrap_protocol.cpp bootstrap_fault_test.cpp)
  target_compile_definitions(bootstrap_fault_test PRIVATE OTENTO_MUTATIONS)
  target_include_directories(bootstrap_fault_test PRIVATE ${CMAKE_BINARY_DIR}/include/sync_test)
  target_link_libraries(bootstrap_fault_test PRIVATE otento_config)
  otento_test_program(bootstrap_fault_test)
  otento_unit_tests(bootstrap_fault_test sync)
endif()
