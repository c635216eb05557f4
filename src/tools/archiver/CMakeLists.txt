# Copies blocks from running nodes into an archive, and repairs damaged archives.
otento_module(archiver DEPS archive follow config
  SOURCES archiver.cpp archiver_generation.cpp archiver_rules.cpp block_fetcher.cpp genesis_document.cpp repair.cpp
    snapshot.cpp snapshot_writer.cpp sources.cpp status_filter.cpp
  TESTS archiver_test.cpp repair_test.cpp status_filter_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../archive/testing/blocks.cpp testing/node.cpp)
