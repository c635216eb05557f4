# Man pages, shell completion and Markdown, generated from the tables that --help prints.
otento_program(otento-manual DEPS fleet_commands config SOURCES manual_main.cpp ../fleet/fleet_program.cpp ../wallet/wallet_program.cpp)
set(manual ${CMAKE_BINARY_DIR}/manual)
set(manual_files ${manual}/otento-console.1)
foreach(program otento otento-fleet otento-wallet)
  list(APPEND manual_files ${manual}/${program}.1 ${manual}/${program}.bash ${manual}/_${program} ${manual}/${program}.md)
endforeach()
add_custom_command(OUTPUT ${manual_files} COMMAND otento-manual ${manual} DEPENDS otento-manual VERBATIM)
add_custom_target(manual DEPENDS ${manual_files})
add_dependencies(otento-tools manual)  # Not a dependency of 'otento', so that a first build of the node does not wait for it.
