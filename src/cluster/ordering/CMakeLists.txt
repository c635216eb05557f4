# What puts blocks in order: the port the ledger sees, and the Raft replica behind it.
otento_module(ordering
  DEPS raft storage
  SOURCES new_epoch.cpp orderer.cpp replica.cpp replica_start.cpp
  TESTS replica_test.cpp
  TEST_SOURCES ../../common/disk/testing/sim_disk.cpp)
