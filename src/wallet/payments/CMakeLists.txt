# Embeds schema.sql and migrations/*.sql in the program. Adding or editing such a file reruns CMake.
file(GLOB migration_files CONFIGURE_DEPENDS migrations/*.sql)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema.sql ${migration_files})
file(READ schema.sql schema)
set(migrations "")
foreach(path IN LISTS migration_files)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} script)
  string(APPEND migrations "        {\"${name}\", R\"~(${script})~\"},\n")
endforeach()
set(schema_source ${CMAKE_CURRENT_BINARY_DIR}/schema_sql.cpp)
file(CONFIGURE OUTPUT ${schema_source} @ONLY CONTENT [[
// Generated from src/wallet/payments/schema.sql and src/wallet/payments/migrations.
#include <wallet/payments/schema.hpp>

std::string_view otento::payments::schema_sql() noexcept {
    return R"~(@schema@)~";
}

std::span<const otento::payments::Migration> otento::payments::migrations() noexcept {
    static constexpr Migration ALL[] = {
@migrations@    };
    return ALL;
}
]])

otento_module(payments
  DEPS coin custody jwt money sql table
  LIBS fmt::fmt PkgConfig::utf8proc ${CCTZ_LIBRARY}
  SOURCES admin.cpp approvals.cpp audit_log.cpp chat_links.cpp csv_import.cpp history.cpp metadata.cpp payments.cpp
    reconciliation.cpp recovery.cpp rejections.cpp schema.cpp sessions.cpp users.cpp worker.cpp ${schema_source}
    contract_calls.cpp index_store.cpp indexer.cpp payment_creation.cpp repair.cpp sender.cpp
    chat_replies.cpp employees.cpp logins.cpp merged_history.cpp merges.cpp
    user_changes.cpp user_emails.cpp user_search.cpp user_text.cpp user_text_cache.cpp
    account_match.cpp role_rules.cpp company.cpp events.cpp images.cpp
    admin_operations.cpp approval_limit.cpp payroll.cpp payroll_batch.cpp payroll_file.cpp payroll_queue.cpp
    payroll_key.cpp payroll_recovery.cpp proofs.cpp proposals.cpp
  TESTS access_rules_test.cpp approvals_test.cpp engine_test.cpp payments_test.cpp payroll_key_test.cpp payroll_test.cpp users_test.cpp)
