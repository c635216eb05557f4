# A ledger outside its nodes: how it is laid out in a folder or in S3, and whether it is whole.
otento_module(archive DEPS aws storage trie types
  SOURCES block_run.cpp catalog.cpp damage.cpp folder_place.cpp manifest.cpp piece.cpp place.cpp rules_file.cpp run_reader.cpp s3_place.cpp
    verify.cpp writer.cpp
  TESTS block_run_test.cpp folder_place_test.cpp manifest_test.cpp piece_test.cpp verify_test.cpp writer_test.cpp
  TEST_SOURCES testing/blocks.cpp)
