otento_module(payments
  DEPS coin custody money sql
  LIBS fmt::fmt
  SOURCES reconciliation.cpp history.cpp worker.cpp rejections.cpp payments.cpp users.cpp schema.cpp sessions.cpp
  TESTS payments_test.cpp)
