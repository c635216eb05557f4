# otento_page(OUT PAGE NAMESPACE) bundles web/PAGE with Node.js into one C++ file, whose code is in NAMESPACE.
# Sets OUT to the file's path.
function(otento_page out page namespace)
  set(web ${CMAKE_SOURCE_DIR}/web)
  if(NOT EXISTS ${web}/node_modules)
    message(FATAL_ERROR "web/node_modules is absent: scripts/setup installs it")
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${web}/${page}/src/* ${web}/shared/*)
  set(file ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp)
  add_custom_command(OUTPUT ${file}
    COMMAND ${NODE_PROGRAM} ${web}/build.mjs ${page} ${namespace} ${file}
    DEPENDS ${sources} ${web}/build.mjs ${web}/bundle.mjs ${web}/svelte.mjs ${web}/package-lock.json
    VERBATIM)
  set(${out} ${file} PARENT_SCOPE)
endfunction()
