otento_module(node
  DEPS sync keystore rpc jwt etcd permission_genesis
  LIBS prometheus-cpp::core
  EXCEPTIONS
  SOURCES agreed_clock.cpp announcer.cpp answer_time.cpp archive_watch.cpp backend.cpp block_time_guard.cpp chain_agreement.cpp chain_health.cpp
    chain_rules.cpp commit_waits.cpp datadir.cpp devnet.cpp
    disk_trouble.cpp doubts.cpp entrance.cpp etcd_host.cpp etcd_host_log_end.cpp fitness.cpp frame_router.cpp head_report.cpp http_modules.cpp ledger_host.cpp ledger_nodes.cpp log_index_host.cpp
    member_watch.cpp
    compaction_policy.cpp metrics.cpp node.cpp node_chain.cpp node_health.cpp node_identity.cpp node_join.cpp node_order.cpp node_rpc.cpp open_files.cpp operator_access.cpp
    permissions.cpp raft_host.cpp relay_host.cpp task_threads.cpp thread_pool.cpp unlock.cpp
  TESTS agreed_clock_test.cpp answer_time_test.cpp archived_log_test.cpp attention_test.cpp block_time_guard_test.cpp chain_agreement_test.cpp chain_health_test.cpp commit_waits_test.cpp datadir_test.cpp devnet_test.cpp
    disk_trouble_test.cpp doubts_test.cpp fitness_test.cpp head_report_test.cpp http_modules_test.cpp ledger_host_test.cpp ledger_nodes_test.cpp orderer_host_test.cpp
    compaction_policy_test.cpp metrics_test.cpp open_files_test.cpp operator_access_test.cpp permissions_test.cpp thread_pool_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../../cluster/storage/testing/sim_disk.cpp)
