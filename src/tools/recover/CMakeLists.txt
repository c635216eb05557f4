# Decides whether one surviving member may continue a cluster that has lost its majority.
otento_module(recover DEPS archive datadir sync
  SOURCES archive_check.cpp member_check.cpp survivor.cpp
  TESTS archive_check_test.cpp member_check_test.cpp survivor_test.cpp
  TEST_SOURCES ../archive/testing/blocks.cpp)
