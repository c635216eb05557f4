otento_module(types DEPS crypto
  SOURCES transaction.cpp signing.cpp block.cpp receipt.cpp account.cpp
  TESTS transaction_test.cpp block_test.cpp vectors_test.cpp
  TEST_LIBS simdjson::simdjson)
