# The `draft` preset builds otento and otento-fleet as quickly as possible, for the first cluster that scripts/up starts.
#
# An unoptimized build spends most of its time on headers and templates that every module repeats. The modules are therefore
# compiled as two translation units, one per core of a small machine. Unlike the other presets, this one does not check the
# dependencies between modules.
otento_closure(modules node commands fleet_commands)
list(REMOVE_ITEM modules sync)
list(APPEND modules sync)  # Must be last: <resolv.h> defines macros that clash with opcode names.
otento_include_root(root draft ${modules})
add_library(otento_draft OBJECT)
target_include_directories(otento_draft PRIVATE ${root})
target_link_libraries(otento_draft PRIVATE otento_options)

foreach(module ${modules})
  set(target otento_${module})
  get_property(below GLOBAL PROPERTY OTENTO_CLOSURE_${module})
  set(unit surroundings)
  if(state IN_LIST below OR raft IN_LIST below)
    set(unit ledger)
  endif()
  get_target_property(folder ${target} SOURCE_DIR)
  get_target_property(sources ${target} SOURCES)
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
    foreach(property GENERATED COMPILE_OPTIONS COMPILE_DEFINITIONS)
      get_source_file_property(apart ${source} TARGET_DIRECTORY ${target} ${property})
      if(apart)
        break()  # Generated sources and sources with their own flags are compiled in their module.
      endif()
    endforeach()
    if(NOT apart)
      set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES HEADER_FILE_ONLY ON)
      cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR}/src)
      string(APPEND text_of_${unit} "#include <${source}>\n")
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
  # Copy the module's compile settings. Linking it would make both units wait for its generated files.
  target_compile_definitions(otento_draft PRIVATE $<TARGET_PROPERTY:${target},INTERFACE_COMPILE_DEFINITIONS>)
  target_include_directories(otento_draft PRIVATE $<TARGET_PROPERTY:${target},INTERFACE_INCLUDE_DIRECTORIES>)
  target_link_libraries(otento_draft INTERFACE ${target})
endforeach()

foreach(unit ledger surroundings)
  file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/${unit}.cpp CONTENT "${text_of_${unit}}")
  target_sources(otento_draft PRIVATE ${CMAKE_BINARY_DIR}/${unit}.cpp)
endforeach()
set_target_properties(otento_draft PROPERTIES UNITY_BUILD OFF)
target_link_libraries(otento PRIVATE otento_draft)
target_link_libraries(otento-fleet PRIVATE otento_draft)
