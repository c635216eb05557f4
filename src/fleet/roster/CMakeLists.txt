otento_module(roster
  DEPS client reconcile
  LIBS fmt::fmt
  SOURCES roster.cpp
  TESTS roster_test.cpp)
