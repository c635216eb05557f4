# The modules of otento-fleet. They reach nodes only through JSON-RPC and never link the node's code.
add_subdirectory(reconcile)
add_subdirectory(cluster_client)
add_subdirectory(haproxy)
add_subdirectory(cloud)
add_subdirectory(machine)
add_subdirectory(fleet_commands)
