otento_module(trie DEPS crypto
  SOURCES node.cpp node_codec.cpp mpt.cpp mpt_residence.cpp ordered_root.cpp proof.cpp
  TESTS ordered_root_test.cpp mpt_test.cpp node_test.cpp node_codec_test.cpp proof_test.cpp trie_vectors_test.cpp
  TEST_LIBS simdjson::simdjson)
