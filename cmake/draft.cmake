# The preset `draft`: otento and otento-fleet as soon as a compiler can have them, for the first ledger of scripts/up.
#
# Without optimization most of the time goes into headers and templates that every module has again, so the modules are compiled
# as two units, one for each core of a small machine. The arrows between modules are not checked here; every other preset does.
otento_closure(modules node commands fleet_commands)
list(REMOVE_ITEM modules sync)
list(APPEND modules sync)  # Last: <resolv.h> has macros with the names of opcodes.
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
        break()  # It stays with its module.
      endif()
    endforeach()
    if(NOT apart)
      set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES HEADER_FILE_ONLY ON)
      cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR}/src)
      string(APPEND text_of_${unit} "#include <${source}>\n")
    endif()
  endforeach()
  set_target_properties(${target} PROPERTIES LINKER_LANGUAGE CXX)
  # Not by linking it: the units would wait for the files that it generates.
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
