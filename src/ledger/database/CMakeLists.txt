# What is derived from the log: the key-value store.
otento_module(database DEPS base
  LIBS RocksDB::rocksdb-shared
  SOURCES key_value_store.cpp memtable.cpp
  TESTS key_value_store_test.cpp store_damage_test.cpp
  TEST_DEPS storage)
