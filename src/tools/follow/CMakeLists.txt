otento_module(follow DEPS client migrate
  SOURCES rebuild.cpp source.cpp follower.cpp cutover.cpp
  TESTS rebuild_test.cpp follower_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
