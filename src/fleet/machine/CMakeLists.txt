otento_page(page_files fleet machine)
otento_module(machine
  DEPS haproxy cluster_client sources
  LIBS fmt::fmt
  SOURCES balancer_certificate.cpp children.cpp client_access.cpp control.cpp fleet_file.cpp legacy_cluster.cpp host.cpp host_health.cpp host_publisher.cpp
    node_flags.cpp node_launch.cpp orphans.cpp page_server.cpp ${page_files} plan.cpp process.cpp upgrade.cpp
  TESTS host_test.cpp client_access_test.cpp node_flags_test.cpp upgrade_test.cpp
    node_launch_test.cpp fleet_file_test.cpp legacy_cluster_test.cpp plan_test.cpp process_test.cpp)
