# Benchmarks. otento-load is what scripts/bench cluster drives nodes with; the others measure one module.
otento_program(otento-load DEPS cli types SOURCES load/load.cpp load/receipts.cpp load/transfers.cpp)
if(OTENTO_BENCH)
  otento_program(otento-micro DEPS benchmarks LIBS benchmark::benchmark mimalloc SOURCES evm_micro.cpp crypto_micro.cpp)
  target_compile_definitions(otento-micro PRIVATE OTENTO_VECTORS="${OTENTO_VECTORS}")
  otento_program(import_bench SOURCES import_bench.cpp ../../src/tools/migrate/testing/chain_files.cpp
    ../../src/ledger/chain/testing/fixture.cpp DEPS migrate config node LIBS fmt::fmt GTest::gtest mimalloc)
  otento_program(permission_bench SOURCES permission_bench.cpp ../../src/ledger/chain/testing/fixture.cpp
    DEPS chain permission_genesis LIBS fmt::fmt mimalloc)
  otento_program(proof_bench SOURCES proof_bench.cpp ../../src/ledger/chain/testing/fixture.cpp
    DEPS attestor LIBS fmt::fmt mimalloc)
  otento_program(state_bench SOURCES state_bench.cpp DEPS cli state LIBS fmt::fmt mimalloc)
  otento_program(state_micro SOURCES state_micro.cpp DEPS state
    LIBS benchmark::benchmark benchmark::benchmark_main fmt::fmt mimalloc)
endif()
