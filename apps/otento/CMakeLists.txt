# The commit hash has its own source file, so that a new commit recompiles nothing else.
set(commit ${CMAKE_CURRENT_BINARY_DIR}/commit.cpp)
add_custom_target(commit BYPRODUCTS ${commit} COMMENT "Reading the commit hash" VERBATIM
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DOUT=${commit} -P ${CMAKE_SOURCE_DIR}/cmake/commit.cmake)
set_source_files_properties(${commit} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
otento_program(otento DEPS node commands
  SOURCES account_command.cpp devnet_command.cpp enode_command.cpp fork_command.cpp genesis_command.cpp init_command.cpp
    main.cpp permission_command.cpp status_command.cpp ../shared/allocator.cpp ../shared/commands.cpp
    ../shared/crash_report.cpp ../shared/stop_signal.cpp ${commit}
  LIBS simdjson::simdjson ${allocator})
add_dependencies(otento commit)
otento_select_allocator()
