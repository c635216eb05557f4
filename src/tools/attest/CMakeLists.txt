# Publishes cosigned checkpoints of an archive, and checks a history against them.
otento_module(attest DEPS archive cli client proof text
  SOURCES archive_tree.cpp checkpoint_source.cpp history_check.cpp live_check.cpp node_client.cpp proof_export.cpp
    publisher.cpp publisher_status.cpp setup.cpp witness_client.cpp
  TESTS archive_tree_test.cpp history_check_test.cpp publisher_test.cpp setup_test.cpp
  TEST_SOURCES ../archive/testing/blocks.cpp)
