otento_module(money
  DEPS text messages
  LIBS fmt::fmt
  SOURCES amount.cpp csv.cpp
  TESTS amount_test.cpp csv_test.cpp)
