# The way from a GoQuorum network to a chain of ours and back: chain files, import, export, audit.
find_package(ZLIB REQUIRED)
otento_module(migrate
  DEPS consensus
  LIBS ZLIB::ZLIB
  SOURCES audit.cpp block_file.cpp chain_audit.cpp export.cpp import.cpp last_block.cpp rule_search.cpp seal_sighting.cpp
  TESTS audit_test.cpp chain_audit_test.cpp chain_facts_test.cpp import_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp testing/chain_files.cpp
  TEST_DEPS config
  TEST_LIBS simdjson::simdjson)
