otento_module(lifecycle
  DEPS backend
  EXCEPTIONS
  SOURCES allowlist_enforcer.cpp archive_queries.cpp archive_watch.cpp attestation.cpp chain_loader.cpp chain_repair.cpp
    cluster_join.cpp disk_retry.cpp generation_watch.cpp health_monitor.cpp member_removal.cpp peer_settings.cpp
    history_archives.cpp run_state.cpp sibling_process.cpp status_exchange.cpp
  TESTS archive_queries_test.cpp chain_loader_test.cpp disk_retry_test.cpp run_state_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
