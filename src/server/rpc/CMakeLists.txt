otento_page(page_files explorer rpc)
otento_module(rpc
  DEPS eth_json net chain txpool keystore tracing autopilot consistency attestor
  EXCEPTIONS
  SOURCES ${page_files} cluster_form.cpp cluster_pool.cpp errors.cpp lookup.cpp
    dispatch/discover.cpp dispatch/dispatcher.cpp dispatch/freshness.cpp dispatch/http_gateway.cpp dispatch/operator_guard.cpp
    dispatch/result_stream.cpp dispatch/session_query.cpp dispatch/url.cpp
    events/block_waits.cpp events/confirmations.cpp events/filters.cpp events/log_filter.cpp events/member_waits.cpp
    events/subscriptions.cpp events/watched_range.cpp
    simulation/access_list_tracer.cpp simulation/call_scene.cpp simulation/call_timeout.cpp simulation/overrides.cpp
    simulation/revert_reasons.cpp simulation/simulation.cpp simulation/trace_config.cpp simulation/transfer_log.cpp
    submission/fill.cpp submission/local_accounts.cpp submission/signing.cpp submission/submit.cpp
    methods/admin.cpp methods/attestation.cpp methods/autopilot.cpp methods/debug.cpp methods/debug_modified.cpp methods/debug_state.cpp
    methods/debug_trace.cpp methods/eth_blocks.cpp methods/eth_call.cpp methods/eth_config.cpp methods/eth_fees.cpp methods/eth_filters.cpp
    methods/eth_logs.cpp methods/eth_node.cpp methods/eth_send.cpp methods/eth_sign.cpp methods/eth_simulate.cpp methods/eth_state.cpp
    methods/eth_subscribe.cpp methods/eth_transactions.cpp methods/fork_effects.cpp methods/forks.cpp methods/genesis.cpp
    methods/members.cpp methods/permission_changes.cpp methods/permission_lists.cpp methods/personal.cpp methods/raft.cpp methods/txpool.cpp
    methods/unsupported.cpp methods/why_pending.cpp
  TESTS error_codes_test.cpp
    dispatch/discover_test.cpp dispatch/dispatcher_test.cpp dispatch/http_gateway_test.cpp dispatch/operator_guard_test.cpp
    dispatch/result_stream_test.cpp dispatch/session_test.cpp dispatch/transcripts_test.cpp dispatch/url_test.cpp
    events/block_waits_test.cpp events/confirmations_test.cpp events/subscriptions_test.cpp
    submission/local_accounts_test.cpp submission/signing_test.cpp
    methods/admin_test.cpp methods/attestation_test.cpp methods/debug_state_test.cpp methods/debug_trace_test.cpp methods/eth_call_test.cpp
    methods/eth_config_test.cpp methods/eth_filters_test.cpp methods/eth_logs_test.cpp methods/eth_send_test.cpp
    methods/eth_simulate_test.cpp methods/eth_test.cpp methods/genesis_test.cpp methods/members_test.cpp methods/raft_test.cpp
    methods/round_trip_test.cpp methods/tracer_vectors_test.cpp methods/txpool_test.cpp methods/why_pending_test.cpp
  TEST_SOURCES testing/fake_chain.cpp testing/fixture.cpp testing/json_difference.cpp)
