otento_module(runtime
  DEPS health sync consistency attestor
  EXCEPTIONS
  SOURCES announcer.cpp block_tree_host.cpp commit_waits.cpp compaction_policy.cpp consistency_host.cpp contract_allowlist.cpp frame_router.cpp head_report.cpp
    ledger_host.cpp log_index_host.cpp permissions.cpp raft_host.cpp relay_host.cpp task_threads.cpp thread_pool.cpp
    transaction_admission.cpp
  TESTS commit_waits_test.cpp compaction_policy_test.cpp contract_allowlist_test.cpp head_report_test.cpp
    ledger_host_test.cpp permissions_test.cpp thread_pool_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../../common/disk/testing/sim_disk.cpp
  TEST_DEPS permission_genesis)
