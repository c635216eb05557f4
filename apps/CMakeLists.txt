# One folder for each program. The allocator is linked last, and not into sanitizer builds.
if(OTENTO_SANITIZE)
  set(allocator "")
else()
  set(allocator mimalloc)
endif()

# Tells shared/allocator.cpp, for the programs of the calling folder, whether mimalloc is linked.
function(otento_select_allocator)
  if(allocator)
    set_source_files_properties(../shared/allocator.cpp PROPERTIES COMPILE_DEFINITIONS OTENTO_MIMALLOC)
  endif()
endfunction()

# Programs include their headers as <apps/...>. The link keeps the rest of the repository off the include path.
set(apps_root ${CMAKE_BINARY_DIR}/include/apps_root)
file(MAKE_DIRECTORY ${apps_root})
file(CREATE_LINK ${CMAKE_CURRENT_SOURCE_DIR} ${apps_root}/apps SYMBOLIC)
include_directories(${apps_root})

add_subdirectory(otento)
add_subdirectory(fleet)
add_subdirectory(wallet)
if(NOT OTENTO_DRAFT)
  add_subdirectory(tools)
  add_subdirectory(console)
  add_subdirectory(manual)
endif()
