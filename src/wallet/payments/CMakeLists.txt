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
  SOURCES account_match.cpp admin.cpp admin_operations.cpp approval_limit.cpp approvals.cpp audit_log.cpp bonuses.cpp
    chat_links.cpp chat_replies.cpp company.cpp contract_calls.cpp csv_import.cpp employees.cpp events.cpp hidden_posts.cpp
    history.cpp images.cpp index_store.cpp indexer.cpp logins.cpp merged_history.cpp merges.cpp metadata.cpp payment_creation.cpp
    payments.cpp payroll.cpp payroll_batch.cpp payroll_file.cpp payroll_key.cpp payroll_queue.cpp payroll_recovery.cpp proofs.cpp
    proposals.cpp reconciliation.cpp recovery.cpp rejections.cpp repair.cpp role_rules.cpp schema.cpp sender.cpp sessions.cpp
    user_changes.cpp user_emails.cpp user_ids.cpp user_search.cpp user_text.cpp user_text_cache.cpp users.cpp worker.cpp
    ${schema_source}
  TESTS access_rules_test.cpp approvals_test.cpp chat_links_test.cpp engine_test.cpp history_test.cpp payments_test.cpp
    payroll_key_test.cpp payroll_test.cpp user_text_test.cpp users_test.cpp)
