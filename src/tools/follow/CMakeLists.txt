# Copies a running GoQuorum network over JSON-RPC and checks the cutover to Otento.
otento_module(follow DEPS client config migrate sources
  SOURCES cutover.cpp cutover_files.cpp follower.cpp rebuild.cpp source.cpp
  TEST_DEPS eth_json
  TESTS cutover_test.cpp follower_test.cpp rebuild_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
