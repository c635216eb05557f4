# Faults on real nodes in network namespaces (README.md): the short form of some of them.
otento_timeout(timeout 600)
foreach(scenario
    kill           # The leader is killed.
    full-leader    # Its disk is full.
    rollback       # A node is put back to an old copy of itself, while others are away.
    majority-late  # Two of three disks are lost.
    wipe-leader    # The leader is lost together with its disk.
    alone          # The leader is cut off.
    founding       # Empty nodes begin a ledger, and one loses its disk meanwhile.
    replacement    # A voter and its disk are gone, a new node takes the place.
    recovery       # A majority is lost, one node goes on.
    links          # Three members become five over bad links.
)
  add_test(NAME faults.${scenario}
    COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/main.mjs ${scenario} --short
      --otento $<TARGET_FILE:otento> --runs ${CMAKE_BINARY_DIR}/faults)
  # One at a time takes long: they begin early, beside others.
  set_tests_properties(faults.${scenario} PROPERTIES LABELS faults RESOURCE_LOCK cluster COST 120 SKIP_RETURN_CODE 77 TIMEOUT ${timeout})
endforeach()

# Random operator actions. These seeds cover Raft and etcd, a restore, and a permissioned and an imported chain.
foreach(seed 5 7 31)
  add_test(NAME faults.explore-${seed}
    COMMAND ${NODE_PROGRAM} ${CMAKE_CURRENT_SOURCE_DIR}/explore/main.mjs --seed ${seed} --shorten 0
      --otento $<TARGET_FILE:otento> --runs ${CMAKE_BINARY_DIR}/faults)
  set_tests_properties(faults.explore-${seed} PROPERTIES LABELS faults COST 100 SKIP_RETURN_CODE 77 TIMEOUT ${timeout})
endforeach()
