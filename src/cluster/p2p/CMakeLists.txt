otento_module(p2p DEPS net types
  SOURCES clock_watch.cpp conversation.cpp node_proof.cpp hello.cpp peer_counters.cpp mesh.cpp network.cpp
  TESTS clock_watch_test.cpp conversation_test.cpp hello_test.cpp node_proof_test.cpp peer_counters_test.cpp network_test.cpp)
