// RocksDB's skip list for batches that come sorted, with keys compared in place. Its own comparison
// goes through two virtual calls and counts itself in a thread-local variable, which is most of
// what an insert costs. Internal to database.
#pragma once

#include <rocksdb/memtablerep.h>

#include <memory>

namespace otento::database {

/// For columns in byte order without timestamps, as all of ours are.
[[nodiscard]] std::shared_ptr<rocksdb::MemTableRepFactory> make_memtable_factory();

}  // namespace otento::database
