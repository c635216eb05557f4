# Embeds schema.sql and every module's migrations/*.sql in the program. Adding or editing such a file reruns CMake.
file(GLOB migration_files CONFIGURE_DEPENDS ../*/migrations/*.sql)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS schema.sql ${migration_files})
file(READ schema.sql schema)
set(migrations "")
foreach(path IN LISTS migration_files)
  get_filename_component(name ${path} NAME_WE)
  file(READ ${path} script)
  set(script_${name} "${script}")
  list(APPEND names ${name})
endforeach()
list(SORT names)
foreach(name IN LISTS names)
  string(APPEND migrations "        {\"${name}\", R\"~(${script_${name}})~\"},\n")
endforeach()
set(schema_source ${CMAKE_CURRENT_BINARY_DIR}/schema_sql.cpp)
file(CONFIGURE OUTPUT ${schema_source} @ONLY CONTENT [[
// Generated from src/wallet/store/schema.sql and src/wallet/*/migrations.
#include <wallet/store/schema.hpp>

std::string_view otento::store::schema_sql() noexcept {
    return R"~(@schema@)~";
}

std::span<const otento::store::Migration> otento::store::migrations() noexcept {
    static constexpr Migration ALL[] = {
@migrations@    };
    return ALL;
}
]])

otento_module(store
  DEPS sql
  LIBS fmt::fmt
  SOURCES events.cpp metadata.cpp schema.cpp ${schema_source})
