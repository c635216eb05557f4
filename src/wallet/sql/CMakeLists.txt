otento_module(sql
  DEPS base messages
  LIBS PostgreSQL::PostgreSQL SQLite::SQLite3 fmt::fmt
  SOURCES database.cpp pool.cpp row.cpp postgres.cpp set_statement.cpp sqlite.cpp
  TESTS database_test.cpp set_statement_test.cpp)
