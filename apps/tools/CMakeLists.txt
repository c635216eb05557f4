otento_program(otento-tools DEPS node archiver attest conformance benchmarks migrate recover restore
  SOURCES archive_command.cpp archive_head_command.cpp archive_location.cpp audit_command.cpp
    bench_block_command.cpp bench_command.cpp cutover_command.cpp export_command.cpp failure.cpp follow_command.cpp
    follow_options.cpp import_command.cpp import_output.cpp recover_command.cpp restore_command.cpp
    snapshot_thread.cpp statetest_command.cpp tools_main.cpp
    attest_command.cpp follow_policy.cpp policy_flags.cpp proof_command.cpp publisher_thread.cpp restore_policy.cpp
    ../shared/allocator.cpp ../shared/commands.cpp ../shared/crash_report.cpp ../shared/stop_signal.cpp
  LIBS ${allocator})
otento_select_allocator()

if(OTENTO_TESTS)
  add_test(NAME tools.error_codes COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/error_codes_test.mjs
    $<TARGET_FILE:otento> $<TARGET_FILE:otento-tools>)
  set_tests_properties(tools.error_codes PROPERTIES LABELS "cases;quick")
endif()
