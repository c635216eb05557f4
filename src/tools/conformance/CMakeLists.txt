# Judges the public Ethereum state and block tests; part of the otento program (`otento statetest`).
otento_module(conformance DEPS chain EXCEPTIONS
  LIBS simdjson::simdjson zstd::zstd fmt::fmt Threads::Threads
  SOURCES archive.cpp block_judge.cpp fixture_json.cpp networks.cpp statetest.cpp state_judge.cpp)
