otento_page(page_files explorer rpc)
otento_module(rpc
  DEPS jsonrpc net chain txpool keystore tracing autopilot consistency attestor
  EXCEPTIONS
  SOURCES dispatcher.cpp result_stream.cpp discover.cpp operator_guard.cpp freshness.cpp http_gateway.cpp ${page_files} errors.cpp lookup.cpp overrides.cpp call_scene.cpp
    access_list_tracer.cpp simulation.cpp transfer_log.cpp log_filter.cpp block_waits.cpp member_waits.cpp members.cpp autopilot.cpp filters.cpp
    fork_effects.cpp forks.cpp
    subscriptions.cpp session_query.cpp cluster_pool.cpp watched_range.cpp confirmations.cpp cluster_form.cpp
    call_timeout.cpp revert_reasons.cpp url.cpp submit.cpp fill.cpp signing.cpp local_accounts.cpp trace_config.cpp
    admin.cpp attestation.cpp debug.cpp debug_modified.cpp debug_state.cpp debug_trace.cpp eth_blocks.cpp eth_call.cpp eth_config.cpp eth_fees.cpp
    eth_filters.cpp eth_logs.cpp eth_node.cpp eth_send.cpp eth_sign.cpp eth_simulate.cpp eth_state.cpp eth_subscribe.cpp
    eth_transactions.cpp genesis.cpp permission_changes.cpp permission_lists.cpp personal.cpp raft.cpp txpool.cpp unsupported.cpp why_pending.cpp
  TESTS attestation_test.cpp error_codes_test.cpp block_waits_test.cpp genesis_test.cpp confirmations_test.cpp dispatcher_test.cpp discover_test.cpp transcripts_test.cpp http_gateway_test.cpp eth_test.cpp eth_call_test.cpp
    eth_simulate_test.cpp eth_logs_test.cpp eth_filters_test.cpp subscriptions_test.cpp members_test.cpp eth_send_test.cpp
    eth_config_test.cpp operator_guard_test.cpp txpool_test.cpp admin_test.cpp why_pending_test.cpp raft_test.cpp local_accounts_test.cpp
    url_test.cpp session_test.cpp signing_test.cpp round_trip_test.cpp debug_state_test.cpp result_stream_test.cpp
    debug_trace_test.cpp tracer_vectors_test.cpp
  TEST_SOURCES testing/fake_chain.cpp testing/fixture.cpp testing/json_difference.cpp)
