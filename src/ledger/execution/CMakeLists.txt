otento_module(execution DEPS evm state
  LIBS fmt::fmt
  SOURCES block_executor.cpp block_roots.cpp call.cpp execute_block.cpp execute_transaction.cpp failure.cpp
          fees.cpp intrinsic_gas.cpp rules.cpp state_host.cpp system_calls.cpp validate.cpp
  TESTS call_test.cpp rules_test.cpp validate_test.cpp)
