# The benchmarks behind `otento bench`.
otento_module(benchmarks DEPS chain jsonrpc storage
  LIBS fmt::fmt simdjson::simdjson
  EXCEPTIONS
  SOURCES block_bench.cpp block_bench_file.cpp block_bench_load.cpp block_bench_run.cpp calibrate_command.cpp
    cpu_time.cpp evm_command.cpp evm_vector.cpp evm_world.cpp pre_state.cpp
  TESTS block_bench_test.cpp evm_vector_test.cpp)
