# The archive format: a copy of a chain in a directory or in S3, with its writer, reader and checks.
otento_module(archive DEPS aws disk tool_error trie types sources
  SOURCES block_check.cpp catalog.cpp damage.cpp directory_store.cpp manifest.cpp object_store.cpp rules_file.cpp
    s3_store.cpp segment.cpp segment_reader.cpp verify.cpp writer.cpp
  TESTS block_check_test.cpp directory_store_test.cpp manifest_test.cpp segment_test.cpp verify_test.cpp
    writer_test.cpp
  TEST_SOURCES testing/blocks.cpp)
