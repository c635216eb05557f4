otento_module(accounts
  DEPS approvals table
  LIBS fmt::fmt
  SOURCES account_match.cpp csv_import.cpp employees.cpp logins.cpp merges.cpp role_rules.cpp user_changes.cpp
  TESTS access_rules_test.cpp users_test.cpp)
