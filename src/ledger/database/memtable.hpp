// A faster variant of RocksDB's skip-list memtable for sorted batches, with inline key comparison.
// RocksDB's own comparison makes two virtual calls and updates a thread-local counter, which is
// most of the cost of an insert. Internal to database.
#pragma once

#include <rocksdb/memtablerep.h>

#include <memory>

namespace otento::database {

/// Returns the factory for the faster memtable. It requires bytewise key order and no timestamps,
/// which holds for all of Otento's columns.
[[nodiscard]] std::shared_ptr<rocksdb::MemTableRepFactory> make_memtable_factory();

}  // namespace otento::database
