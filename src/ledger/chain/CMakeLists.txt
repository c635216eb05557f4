otento_module(chain DEPS execution permission
  LIBS fmt::fmt
  SOURCES backfill.cpp block_store.cpp chain.cpp chain_error.cpp chain_open.cpp chain_rules.cpp
    chain_view.cpp decode.cpp genesis_block.cpp header_rules.cpp log_index.cpp log_indexer.cpp
    log_query.cpp recent_blocks.cpp stored_view.cpp history.cpp rule_change.cpp snapshot_anchor.cpp
    total_difficulty.cpp
  TESTS backfill_test.cpp chain_rules_test.cpp chain_test.cpp log_index_test.cpp recent_blocks_test.cpp rights_test.cpp rule_change_test.cpp
  TEST_DEPS permission_genesis
  TEST_SOURCES testing/fixture.cpp)
