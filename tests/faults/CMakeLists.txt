# Runs some of the fault scenarios with --short. See README.md.
otento_timeout(timeout 600)
foreach(scenario
    kill           # The leader is killed.
    full-leader    # The leader's disk is full.
    rollback       # A node is restored from an old copy while the leader is down.
    majority-late  # Two of three disks are lost.
    wipe-leader    # The leader is lost together with its disk.
    alone          # The leader is cut off.
    founding       # Empty nodes bootstrap a cluster while one of them loses its disk.
    replacement    # A voter loses its disk, and a new node replaces it.
    recovery       # A majority is lost, and the survivor continues.
    links          # Three members become five over unreliable links.
)
  add_test(NAME faults.${scenario}
    COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/main.mjs ${scenario} --short
      --otento $<TARGET_FILE:otento> --runs ${CMAKE_BINARY_DIR}/faults)
  # They run one at a time, so the high cost makes them start early.
  set_tests_properties(faults.${scenario} PROPERTIES LABELS faults RESOURCE_LOCK cluster COST 120 SKIP_RETURN_CODE 77 TIMEOUT ${timeout})
endforeach()

# Random operator actions. These seeds cover Raft and etcd, a restore, and a permissioned and an imported chain.
foreach(seed 5 7 31)
  add_test(NAME faults.explore-${seed}
    COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/explore/main.mjs --seed ${seed} --shorten 0
      --otento $<TARGET_FILE:otento> --runs ${CMAKE_BINARY_DIR}/faults)
  set_tests_properties(faults.explore-${seed} PROPERTIES LABELS faults COST 100 SKIP_RETURN_CODE 77 TIMEOUT ${timeout})
endforeach()
