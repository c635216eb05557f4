otento_module(config
  DEPS cli jsonrpc text types
  LIBS tomlplusplus::tomlplusplus
  SOURCES attest_flags.cpp command_line.cpp enode.cpp foreign_flags.cpp genesis.cpp genesis_alloc.cpp
    genesis_check.cpp genesis_config.cpp genesis_forks.cpp genesis_outline.cpp genesis_print.cpp genesis_split.cpp
    genesis_unapplied.cpp genesis_values.cpp json_input.cpp json_position.cpp node_flags.cpp node_key.cpp permission_rules.cpp raft_times.cpp spelling.cpp
    static_nodes.cpp subcommands.cpp toml.cpp tool_flags.cpp web_names.cpp
  TESTS command_line_test.cpp enode_test.cpp flags_test.cpp foreign_flags_test.cpp genesis_outline_test.cpp
    genesis_size_test.cpp genesis_test.cpp genesis_unapplied_test.cpp json_input_test.cpp node_key_test.cpp permission_rules_test.cpp raft_times_test.cpp
    static_nodes_test.cpp toml_test.cpp web_names_test.cpp)
# toml++ reports syntax errors by exception.
set_source_files_properties(toml.cpp PROPERTIES COMPILE_OPTIONS -fexceptions SKIP_PRECOMPILE_HEADERS ON)
