otento_module(node
  DEPS lifecycle etcd_orderer
  EXCEPTIONS
  SOURCES component_options.cpp node.cpp
  TESTS component_options_test.cpp)
