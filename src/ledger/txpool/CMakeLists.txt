otento_module(txpool DEPS execution permission disk
  SOURCES candidates.cpp journal.cpp pool_index.cpp recover.cpp rejection.cpp tx_pool.cpp
  TESTS journal_test.cpp permissions_test.cpp recover_test.cpp tx_pool_test.cpp
  TEST_DEPS permission_genesis
  TEST_SOURCES ../../common/disk/testing/sim_disk.cpp)
