# Runs the public Ethereum vectors (docs/internals/test-vectors.md) through the program that ships.
otento_timeout(timeout 1800)
set(vectors ${OTENTO_VECTORS}/ethereum)

# conformance_test(name archive command...): the test is reported as skipped if the archive is absent.
function(conformance_test name archive)
  if(EXISTS ${vectors}/${archive}.tar.zst)
    add_test(NAME conformance.${name} COMMAND ${ARGN})
    set_tests_properties(conformance.${name} PROPERTIES REQUIRED_FILES $<TARGET_FILE:otento>)
  else()
    add_test(NAME conformance.${name} COMMAND ${CMAKE_COMMAND} -E echo "skipped: the public vectors are absent")
    set_tests_properties(conformance.${name} PROPERTIES SKIP_REGULAR_EXPRESSION "^skipped: ")
  endif()
  set_tests_properties(conformance.${name} PROPERTIES LABELS conformance TIMEOUT ${timeout})
endfunction()

# These files take a minute for each fork, so they run under one fork only.
set(long_files loopMul,CALLBlake2f_MaxRounds,static_Call50000_sha256)
foreach(archive state-frontier-constantinople state-istanbul-cancun state-cancun-late state-prague-osaka
                blockchain-paris-cancun blockchain-eest blockchain-pow-era)
  conformance_test(${archive} ${archive} otento statetest ${vectors}/${archive}.tar.zst --except ${long_files})
endforeach()
conformance_test(state-long state-istanbul-cancun
  otento statetest ${vectors}/state-istanbul-cancun.tar.zst --only ${long_files} --fork Cancun --jobs 2)
set_property(TEST conformance.state-long APPEND PROPERTY LABELS long)  # It runs only on request.

# The longest begin first.
set_tests_properties(conformance.state-istanbul-cancun conformance.state-long conformance.blockchain-pow-era PROPERTIES COST 150)

# Compares the bn254 precompiles with gnark-crypto. It needs Go, but no vectors.
add_test(NAME conformance.bn254 COMMAND ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_CURRENT_SOURCE_DIR}/bn254.mjs --otento $<TARGET_FILE:otento>)
set_tests_properties(conformance.bn254 PROPERTIES LABELS conformance TIMEOUT ${timeout})

# What a client sees of chains that public clients have made.
conformance_test(transcripts rpc-bpo2
  ${NODE_PROGRAM} --test-reporter=spec ${CMAKE_SOURCE_DIR}/tests/e2e/node/rpc-transcripts.mjs --otento $<TARGET_FILE:otento> --schemas ${vectors}/openrpc.tar.zst
  ${vectors}/rpc-shanghai.tar.zst ${vectors}/rpc-cancun.tar.zst ${vectors}/rpc-prague.tar.zst ${vectors}/rpc-bpo2.tar.zst)
