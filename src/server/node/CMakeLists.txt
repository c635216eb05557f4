otento_module(node
  DEPS lifecycle etcd_orderer
  EXCEPTIONS
  SOURCES node.cpp node_chain.cpp node_health.cpp node_identity.cpp node_join.cpp node_order.cpp node_rpc.cpp)
