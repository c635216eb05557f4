# Decides whether one surviving member may continue a cluster that has lost its majority.
otento_module(recover DEPS archive node
  SOURCES archive_check.cpp
  TESTS archive_check_test.cpp
  TEST_SOURCES ../archive/testing/blocks.cpp)
