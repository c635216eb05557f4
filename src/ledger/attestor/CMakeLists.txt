otento_module(attestor
  DEPS chain jsonrpc disk text tlog sources
  LIBS fmt::fmt
  SOURCES attestor.cpp block_tree.cpp evidence.cpp settings.cpp tree_file.cpp
  TESTS attestor_test.cpp block_tree_test.cpp evidence_test.cpp settings_test.cpp
  TEST_SOURCES ../chain/testing/fixture.cpp)
