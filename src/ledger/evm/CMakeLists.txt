otento_module(evm DEPS crypto
  SOURCES fork.cpp opcodes.cpp precompile_gas.cpp precompile.cpp precompile_memo.cpp code_cache.cpp code_layout.cpp block_builder.cpp
    translate_inner.cpp translation.cpp machine.cpp interpreter.cpp register_interpreter.cpp evm.cpp
  TESTS fork_test.cpp memory_test.cpp opcodes_test.cpp eips_test.cpp calls_test.cpp tracer_test.cpp code_cache_test.cpp translation_test.cpp ways_test.cpp
    vm_tests_test.cpp precompile_vectors_test.cpp precompile_memo_test.cpp keccak_memo_test.cpp allocations_test.cpp
  TEST_SOURCES testing/memory_host.cpp testing/scenario.cpp testing/ways.cpp
  TEST_LIBS simdjson::simdjson)
# GCC's jump threading and crossjumping would join the dispatch jumps again, and words written by limb must be read by
# limb: a 16-byte load behind 8-byte stores waits for the cache. Without vector registers the loop runs three times as fast.
set_source_files_properties(interpreter.cpp register_interpreter.cpp PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS
  "-fno-tree-vectorize;$<$<CXX_COMPILER_ID:GNU>:-mgeneral-regs-only>;$<$<CXX_COMPILER_ID:GNU>:-fno-tree-slp-vectorize>;$<$<CXX_COMPILER_ID:Clang>:-fno-slp-vectorize>;$<$<CXX_COMPILER_ID:GNU>:-fno-gcse>;$<$<CXX_COMPILER_ID:GNU>:-fno-crossjumping>")
