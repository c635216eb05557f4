# What is not the node and runs on its own. No other module may use one of these.
add_subdirectory(archive)
add_subdirectory(benchmarks)
add_subdirectory(conformance)
add_subdirectory(console)
add_subdirectory(migrate)
add_subdirectory(follow)
add_subdirectory(archiver)
