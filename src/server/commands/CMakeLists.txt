otento_module(commands
  DEPS lifecycle client
  EXCEPTIONS
  SOURCES accounts.cpp archive_reader.cpp fork_schedule.cpp new_genesis.cpp node_client.cpp permission_report.cpp sibling_program.cpp
    status_report.cpp
  TESTS accounts_test.cpp archive_reader_test.cpp new_genesis_test.cpp node_client_test.cpp permission_report_test.cpp
    status_report_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
