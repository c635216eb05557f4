otento_module(bank
  DEPS coin custody money sql
  LIBS fmt::fmt
  SOURCES audit.cpp book.cpp clerk.cpp incidents.cpp payments.cpp people.cpp schema.cpp sessions.cpp
  TESTS bank_test.cpp)
