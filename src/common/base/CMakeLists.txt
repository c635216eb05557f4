otento_module(base
  LIBS fmt::fmt spdlog::spdlog Threads::Threads
  SOURCES assert.cpp base64.cpp hex.cpp rlp.cpp uint256.cpp logger.cpp printable.cpp random.cpp clock.cpp thread_class.cpp
    utc_time.cpp file_limit.cpp
  TESTS backoff_test.cpp base64_test.cpp bytes_test.cpp hex_test.cpp rlp_test.cpp uint256_test.cpp result_test.cpp inbox_test.cpp logger_test.cpp printable_test.cpp
    thread_class_test.cpp utc_time_test.cpp)
set_source_files_properties(logger.cpp PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)
# Numbers written digit by digit must be read digit by digit: a 16-byte load behind 8-byte stores waits for the cache.
set_source_files_properties(uint256.cpp PROPERTIES COMPILE_OPTIONS
  "-fno-tree-vectorize;$<$<CXX_COMPILER_ID:GNU>:-fno-tree-slp-vectorize>;$<$<CXX_COMPILER_ID:Clang>:-fno-slp-vectorize>")
