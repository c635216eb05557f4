# Embeds schema.sql as the function schema_sql(). Editing the file reruns CMake.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema.sql)
file(READ schema.sql schema)
set(schema_source ${CMAKE_CURRENT_BINARY_DIR}/schema_sql.cpp)
file(CONFIGURE OUTPUT ${schema_source} @ONLY CONTENT [[
// Generated from src/wallet/payments/schema.sql.
#include <wallet/payments/schema.hpp>

std::string_view otento::payments::schema_sql() noexcept {
    return R"~(@schema@)~";
}
]])

otento_module(payments
  DEPS coin custody jwt money sql
  LIBS fmt::fmt
  SOURCES admin.cpp approvals.cpp audit_log.cpp chat_links.cpp csv_import.cpp history.cpp metadata.cpp payments.cpp
    reconciliation.cpp rejections.cpp schema.cpp sessions.cpp users.cpp worker.cpp ${schema_source}
  TESTS payments_test.cpp)
