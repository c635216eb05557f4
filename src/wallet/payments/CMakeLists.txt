otento_module(payments
  DEPS coin users
  LIBS fmt::fmt
  SOURCES bonuses.cpp contract_calls.cpp index_store.cpp indexer.cpp payment_creation.cpp payments.cpp reconciliation.cpp
    recovery.cpp repair.cpp sender.cpp worker.cpp
  TESTS engine_test.cpp payments_test.cpp)
