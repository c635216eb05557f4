// The SQLite backend, for a wallet on one machine.
#pragma once

#include <wallet/sql/database.hpp>

namespace otento::sql {

/// The connection through which all threads of a process write to one SQLite file, in the order in
/// which they ask. SQLite itself lets waiting writers poll, so a busy writer could starve them, and
/// it empties the cache of a connection whenever another one has written. Thread-safe.
class SqliteWriter;

/// Returns a writer for the file at `path`. The writer opens the file when it is first used.
[[nodiscard]] std::shared_ptr<SqliteWriter> make_sqlite_writer(std::string path);

/// Opens the SQLite file at `path`, and creates it if it does not exist. Databases that share a
/// `writer` write in turn, so one thread must not write through two of them at once. Without a
/// writer, the database writes through its own connection.
[[nodiscard]] Result<std::unique_ptr<Database>, std::string> open_sqlite(
    const std::string& path, std::shared_ptr<SqliteWriter> writer);

}  // namespace otento::sql
