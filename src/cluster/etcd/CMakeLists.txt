# Stores a cluster's log in an existing etcd.
otento_module(etcd
  DEPS jsonrpc net raft
  SOURCES client.cpp ledger_log.cpp order.cpp records.cpp
  TESTS ledger_log_test.cpp order_test.cpp records_test.cpp)
