# The key-value store, which holds the data derived from the log.
otento_module(database DEPS base
  LIBS RocksDB::rocksdb-shared
  SOURCES key_value_store.cpp memtable.cpp
  TESTS key_value_store_test.cpp store_damage_test.cpp
  TEST_DEPS disk)
