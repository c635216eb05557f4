# From running nodes into an archive, and from an archive into a data directory.
otento_module(archiver DEPS archive follow config
  SOURCES archiver.cpp archiver_generation.cpp archiver_rules.cpp block_fetcher.cpp genesis_document.cpp recover_check.cpp
    repair.cpp restore.cpp restore_plan.cpp sources.cpp
  TESTS archiver_test.cpp recover_check_test.cpp repair_test.cpp restore_plan_test.cpp restore_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../archive/testing/blocks.cpp testing/node.cpp)
