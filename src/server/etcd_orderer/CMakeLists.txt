otento_module(etcd_orderer
  DEPS runtime etcd datadir sources
  EXCEPTIONS
  SOURCES connection.cpp etcd_host.cpp etcd_host_log_end.cpp migration.cpp registration.cpp
  TESTS archived_log_test.cpp orderer_host_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
