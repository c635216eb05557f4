# A ledger's log in an etcd that is there already.
otento_module(etcd
  DEPS jsonrpc net raft
  LIBS CURL::libcurl
  SOURCES client.cpp ledger_log.cpp order.cpp records.cpp
  TESTS ledger_log_test.cpp order_test.cpp records_test.cpp)
