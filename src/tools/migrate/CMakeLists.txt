# Imports, exports and audits chain files in the format of `geth export`.
find_package(ZLIB REQUIRED)
otento_module(migrate DEPS cli consensus tool_error
  LIBS ZLIB::ZLIB
  SOURCES audit.cpp audit_run.cpp block_file.cpp chain_audit.cpp export.cpp import.cpp import_report.cpp
    last_block.cpp rule_overrides.cpp rule_search.cpp seal_sighting.cpp
  TESTS audit_run_test.cpp audit_test.cpp chain_audit_test.cpp chain_facts_test.cpp import_report_test.cpp
    import_test.cpp rule_overrides_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp testing/chain_files.cpp
  TEST_DEPS config
  TEST_LIBS simdjson::simdjson)
