otento_page(page_files fleet machine)
otento_module(machine
  DEPS haproxy roster
  LIBS fmt::fmt
  SOURCES children.cpp client_access.cpp control.cpp fleet_file.cpp former_cluster.cpp host.cpp host_health.cpp node_flags.cpp
    node_line.cpp orphans.cpp page_server.cpp ${page_files} plan.cpp process.cpp upgrade.cpp
  TESTS client_access_test.cpp node_flags_test.cpp upgrade_test.cpp
    node_line_test.cpp fleet_file_test.cpp former_cluster_test.cpp plan_test.cpp process_test.cpp)
