# Rebuilds a data directory from an archive.
otento_module(restore DEPS archiver datadir
  SOURCES restore.cpp restore_datadir.cpp restore_plan.cpp restore_rules.cpp restore_snapshot.cpp
  TESTS restore_datadir_test.cpp restore_plan_test.cpp restore_snapshot_test.cpp restore_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../archive/testing/blocks.cpp)
