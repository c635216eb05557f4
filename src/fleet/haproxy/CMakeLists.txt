otento_module(haproxy
  DEPS reconcile
  LIBS fmt::fmt
  SOURCES haproxy.cpp stat_table.cpp
  TESTS haproxy_test.cpp)
