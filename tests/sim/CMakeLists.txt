# The seeded simulator. otento-sim runs the libraries that ship; otento-sim-mutants the same sources with the
# deliberate faults of src/cluster/raft/MUTATIONS.md compiled in, to show that they would be noticed.
otento_timeout(timeout 900)
include(${CMAKE_SOURCE_DIR}/src/cluster/raft/sources.cmake)
list(TRANSFORM RAFT_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/src/cluster/raft/)
set(ORDERING_SOURCES orderer.cpp replica.cpp replica_start.cpp)
list(TRANSFORM ORDERING_SOURCES PREPEND ${CMAKE_SOURCE_DIR}/src/cluster/ordering/)
set(SIM_SOURCES main.cpp world.cpp network.cpp observe.cpp client.cpp faults.cpp judge.cpp machine.cpp profile.cpp
  ${CMAKE_SOURCE_DIR}/src/common/disk/testing/sim_disk.cpp)

otento_program(otento-sim DEPS cli ordering SOURCES ${SIM_SOURCES})

# Not linked with otento_raft, or the linker would choose which engine it gets.
add_executable(otento-sim-mutants ${SIM_SOURCES} ${RAFT_SOURCES} ${ORDERING_SOURCES})
target_compile_definitions(otento-sim-mutants PRIVATE OTENTO_MUTATIONS)
target_include_directories(otento-sim-mutants PRIVATE ${CMAKE_BINARY_DIR}/include/program_otento-sim)
target_link_libraries(otento-sim-mutants PRIVATE otento_cli otento_storage otento_warnings otento_options)
otento_precompiled(otento-sim-mutants exceptions)

# 2,000 lives a run, in pieces that may run side by side.
function(sim_lives profile first seeds)
  add_test(NAME sim.${profile}.${first}
    COMMAND otento-sim --profile ${profile} --first ${first} --seeds ${seeds} --quiet)
  set_tests_properties(sim.${profile}.${first} PROPERTIES LABELS sim TIMEOUT ${timeout} REQUIRED_FILES $<TARGET_FILE:otento-sim>)
endfunction()
foreach(first 1 201 401 601)
  sim_lives(mixed ${first} 200)
endforeach()
sim_lives(membership 1 200)
sim_lives(membership 201 200)
sim_lives(disk 1 300)
sim_lives(damage 1 300)
sim_lives(backups 1 300)
sim_lives(plain 1 150)
sim_lives(quiet 1 50)
add_test(NAME sim.regressions COMMAND otento-sim --list ${CMAKE_CURRENT_SOURCE_DIR}/seeds.txt --quiet)
set_tests_properties(sim.regressions PROPERTIES
  LABELS sim TIMEOUT ${timeout} REQUIRED_FILES $<TARGET_FILE:otento-sim>)

# Every deliberate fault must be noticed. What the driver makes harmless cannot be seen from here:
#   trust_stale_completion   Replica reports only what its log knows to be durable now.
# The engine's own tests see it (src/cluster/raft/mutation_test.cpp).
set(MUTATIONS_INVISIBLE none trust_stale_completion)
set(MUTATION_PROFILE_ack_unverified_suffix plain)
set(MUTATION_PROFILE_vote_while_distrusted damage)
set(MUTATION_PROFILE_trust_first_leader backups)
file(STRINGS ${CMAKE_SOURCE_DIR}/src/cluster/raft/mutation.hpp mutation_lines REGEX "std::string_view{\"[a-z_]+\"}")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/cluster/raft/mutation.hpp)
foreach(line ${mutation_lines})
  string(REGEX REPLACE ".*\"([a-z_]+)\".*" "\\1" mutation ${line})
  if(mutation IN_LIST MUTATIONS_INVISIBLE)
    continue()
  endif()
  set(profile any)
  if(MUTATION_PROFILE_${mutation})
    set(profile ${MUTATION_PROFILE_${mutation}})
  endif()
  add_test(NAME sim.mutation.${mutation}
    COMMAND otento-sim-mutants --mutation ${mutation} --profile ${profile} --seeds 1000 --quiet)
  set_tests_properties(sim.mutation.${mutation} PROPERTIES
    LABELS sim TIMEOUT ${timeout} REQUIRED_FILES $<TARGET_FILE:otento-sim-mutants>)
endforeach()

# The first level of scripts/test (docs/internals/contributing.md#tests).
set_property(TEST sim.mixed.1 sim.membership.1 sim.regressions APPEND PROPERTY LABELS quick)
