otento_module(sources DEPS base
  LIBS fmt::fmt
  SOURCES source_check.cpp
  TESTS source_check_test.cpp)
