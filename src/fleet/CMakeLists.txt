# What keeps tasks, members, registry and balancer of a cluster in step. Never links the ledger.
add_subdirectory(reconcile)
add_subdirectory(cluster_client)
add_subdirectory(haproxy)
add_subdirectory(cloud)
add_subdirectory(machine)
add_subdirectory(fleet_commands)
