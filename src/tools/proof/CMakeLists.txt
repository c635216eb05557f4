# Checks checkpoints and proof files offline.
otento_module(proof DEPS jsonrpc tlog tool_error trie types
  SOURCES attestation.cpp evidence.cpp proof_file.cpp report.cpp trie_walk.cpp
  TESTS evidence_test.cpp)
