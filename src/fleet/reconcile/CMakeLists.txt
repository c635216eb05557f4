otento_module(reconcile
  DEPS base
  LIBS fmt::fmt
  SOURCES reconcile.cpp
  TESTS reconcile_test.cpp world_test.cpp)
