otento_module(state DEPS types trie database
  SOURCES state.cpp key_hasher.cpp record.cpp memory_state.cpp base_state.cpp layer.cpp layer_view.cpp layer_builder.cpp
    prove.cpp change_record.cpp head_record.cpp stored_nodes.cpp trie_store.cpp flat_flush.cpp snapshot.cpp
    historic_view.cpp state_listing.cpp state_tries.cpp overlay_view.cpp genesis_state.cpp store.cpp
    history_copy.cpp state_stream.cpp
  TESTS clock_cache_test.cpp state_test.cpp key_hasher_test.cpp record_test.cpp memory_state_test.cpp genesis_state_test.cpp overlay_view_test.cpp store_test.cpp
  TEST_DEPS disk)
