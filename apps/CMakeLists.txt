# One short main per program. The allocator is linked last, and not into sanitizer builds.
if(OTENTO_SANITIZE)
  set(allocator "")
else()
  set(allocator mimalloc)
endif()
include_directories(${CMAKE_CURRENT_SOURCE_DIR})
# In a file of its own, so that a commit compiles that and nothing else.
set(commit ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_target(commit BYPRODUCTS ${commit} COMMENT "Asking for the commit" VERBATIM
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DOUT=${commit} -P ${CMAKE_SOURCE_DIR}/cmake/commit.cmake)
set_source_files_properties(${commit} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
otento_program(otento DEPS node keystore client
  SOURCES main.cpp commands.cpp account_command.cpp allocator.cpp archive_head.cpp crash_report.cpp devnet_command.cpp disk_patience.cpp
    enode_command.cpp genesis_command.cpp init_command.cpp permission_command.cpp program_beside.cpp running_node.cpp status_command.cpp stop_signal.cpp ${commit}
  LIBS simdjson::simdjson ${allocator})
add_dependencies(otento commit)
otento_program(otento-fleet DEPS machine cloud cli
  SOURCES fleet_main.cpp fleet_program.cpp fleet_client.cpp fleet_commands.cpp fleet_up.cpp balance_command.cpp lambda_command.cpp
    fleet_health.cpp fleet_settings.cpp fleet_token.cpp fleet_wait.cpp task_command.cpp stop_signal.cpp)
if(allocator)
  set_source_files_properties(allocator.cpp PROPERTIES COMPILE_DEFINITIONS OTENTO_MIMALLOC)
endif()
if(OTENTO_DRAFT)
  return()
endif()

otento_program(otento-tools DEPS node archiver conformance benchmarks migrate
  SOURCES tools_main.cpp commands.cpp allocator.cpp archive_command.cpp archive_place.cpp audit_command.cpp bench_command.cpp crash_report.cpp
    cutover_command.cpp export_command.cpp follow_command.cpp follow_options.cpp import_command.cpp import_progress.cpp restore_command.cpp restore_rules.cpp
    archive_head_command.cpp recover_archive.cpp recover_command.cpp
    statetest_command.cpp stop_signal.cpp bench_block_command.cpp bench_block_file.cpp bench_block_load.cpp bench_block_run.cpp
  LIBS simdjson::simdjson ${allocator})
otento_program(otento-console DEPS console config SOURCES console_main.cpp)
otento_program(otento-wallet DEPS portal cli SOURCES wallet_main.cpp wallet_program.cpp wallet_init.cpp wallet_serve.cpp signer_process.cpp stop_signal.cpp)

# Pages for `man` and completion for shells, out of the tables that --help prints from.
otento_program(otento-manual DEPS config SOURCES manual_main.cpp fleet_program.cpp wallet_program.cpp)
set(manual ${CMAKE_BINARY_DIR}/manual)
set(manual_files ${manual}/otento-console.1)
foreach(program otento otento-fleet otento-wallet)
  list(APPEND manual_files ${manual}/${program}.1 ${manual}/${program}.bash ${manual}/_${program})
endforeach()
add_custom_command(OUTPUT ${manual_files} COMMAND otento-manual ${manual} DEPENDS otento-manual VERBATIM)
add_custom_target(manual DEPENDS ${manual_files})
add_dependencies(otento-tools manual)  # Not 'otento' itself: a first ledger need not wait for them.
