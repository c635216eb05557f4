# Compiles several modules as one translation unit.
#
# Most of a module's compile time goes to headers and template instantiations that its neighbours repeat, so a shared unit takes
# about half as long as its modules do one by one. OTENTO_UNITS selects a table below. Without it, each module stays alone.
#
# A program contains the whole unit of every module that it uses. A release unit therefore holds only modules that the same
# programs need. Its modules are listed from low to high, and agree on EXCEPTIONS.
set(units_release formats chain cluster server fleet wallet_core wallet_api tools measurements)
set(unit_formats text sources cli tlog types jsonrpc eth_json jwt client config)
set(unit_chain database trie state execution permission permission_genesis disk storage chain txpool tracing attestor keystore)
# sync is last in its units, because <resolv.h> defines macros that clash with opcode names.
set(unit_cluster raft ordering autopilot consensus p2p consistency etcd sync)
set(unit_server datadir health runtime etcd_orderer backend lifecycle node commands)
set(unit_fleet reconcile cluster_client haproxy cloud machine fleet_commands)
set(unit_wallet_core messages money table sql coin custody identity store users payments approvals accounts)
set(unit_wallet_api api treasury social history payroll chat shop directory notify endpoints wallet_service)
set(unit_tools tool_error archive proof attest migrate follow archiver restore recover)
set(unit_measurements benchmarks conformance)

# The draft has two units of about equal size for the node and the fleet, and two for the wallet: one for each core of a small machine.
set(units_draft surroundings ledger wallet_core wallet_api)
set(unit_surroundings base crypto net evm aws ${unit_formats} database trie disk storage autopilot p2p keystore ${unit_fleet})
set(unit_ledger state execution permission permission_genesis chain txpool tracing attestor raft ordering consensus consistency etcd
  rpc ${unit_server} sync)

# Sets OUT to true if SOURCE of TARGET needs its own unit, because it is generated or has its own flags.
function(otento_compiles_alone out target source)
  foreach(property GENERATED COMPILE_DEFINITIONS COMPILE_OPTIONS)
    get_source_file_property(${property} ${source} TARGET_DIRECTORY ${target} ${property})
  endforeach()
  if(OTENTO_DRAFT AND COMPILE_OPTIONS)
    # The draft is not optimized and has exceptions everywhere, so only the choice of an instruction set matters.
    list(FILTER COMPILE_OPTIONS INCLUDE REGEX "^-m")
    set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES COMPILE_OPTIONS "${COMPILE_OPTIONS}")
  endif()
  if(GENERATED OR COMPILE_DEFINITIONS OR COMPILE_OPTIONS)
    set(${out} TRUE PARENT_SCOPE)
  else()
    set(${out} FALSE PARENT_SCOPE)
  endif()
endfunction()

# otento_unit(name module...) moves the modules' sources into the library otento_<name>_unit. The modules' own libraries keep
# the sources that compile alone, and link the unit, so programs still name modules.
function(otento_unit name)
  set(unit otento_${name}_unit)
  otento_closure(closure ${ARGN})
  otento_include_root(root ${name}_unit ${closure})
  add_library(${unit} STATIC)
  target_include_directories(${unit} PRIVATE ${root})
  target_link_libraries(${unit} PRIVATE otento_warnings otento_options)
  add_dependencies(${unit} check_includes)
  set(shared "")
  foreach(module ${ARGN})
    set(target otento_${module})
    get_target_property(folder ${target} SOURCE_DIR)
    get_target_property(sources ${target} SOURCES)
    set(kept ${folder}/README.md)  # CMake rejects a library without any file.
    foreach(source ${sources})
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
      otento_compiles_alone(alone ${target} ${source})
      if(alone)
        list(APPEND kept ${source})
      else()
        list(APPEND shared ${source})
      endif()
    endforeach()
    set_target_properties(${target} PROPERTIES SOURCES "${kept}" LINKER_LANGUAGE CXX)
    # Copy the module's compile settings. Linking it privately would make the unit wait for its generated files.
    target_compile_definitions(${unit} PRIVATE $<TARGET_PROPERTY:${target},INTERFACE_COMPILE_DEFINITIONS>)
    target_include_directories(${unit} SYSTEM PRIVATE $<TARGET_PROPERTY:${target},INTERFACE_INCLUDE_DIRECTORIES>)
    target_link_libraries(${unit} INTERFACE $<LINK_ONLY:${target}>)
    target_link_libraries(${target} INTERFACE $<LINK_ONLY:${unit}>)
  endforeach()
  otento_single_source(${unit} ${shared})
  get_property(exceptions GLOBAL PROPERTY OTENTO_EXCEPTIONS_${ARGV1})
  otento_exceptions(${unit} ${exceptions})
endfunction()

# A shared unit can see the headers of all its modules, so this step rejects the includes that a module's own include root would.
# It also rejects an include of a higher group.
add_custom_target(check_includes COMMENT "Checking the includes between modules" VERBATIM
  COMMAND ${NODE_PROGRAM} ${CMAKE_SOURCE_DIR}/scripts/lib/check-includes.mjs ${CMAKE_SOURCE_DIR}/src ${CMAKE_BINARY_DIR}/include)

foreach(name ${units_${OTENTO_UNITS}})
  otento_unit(${name} ${unit_${name}})
endforeach()
