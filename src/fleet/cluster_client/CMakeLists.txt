otento_module(cluster_client
  DEPS client reconcile
  LIBS fmt::fmt
  SOURCES cluster_client.cpp
  TESTS cluster_client_test.cpp)
