otento_module(datadir
  DEPS chain keystore permission_genesis
  EXCEPTIONS
  SOURCES datadir.cpp devnet.cpp init.cpp restored_from.cpp unlock.cpp
  TESTS datadir_test.cpp devnet_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp)
