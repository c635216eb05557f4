# The timed programs behind `otento bench`: what they run, how they time it, how they print it.
otento_module(benchmarks DEPS execution jsonrpc
  LIBS fmt::fmt
  SOURCES cpu_time.cpp calibrate_command.cpp evm_vector.cpp pre_state.cpp evm_world.cpp evm_command.cpp
  TESTS evm_vector_test.cpp)
