# otento_page(OUT PAGE NAMESPACE) bundles web/PAGE with Node.js into one C++ file, whose code is in NAMESPACE.
# Sets OUT to the file's path.
function(otento_page out page namespace)
  set(web ${CMAKE_SOURCE_DIR}/web)
  if(NOT EXISTS ${web}/node_modules)
    message(FATAL_ERROR "web/node_modules is absent: scripts/setup installs it")
  endif()
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${web}/${page}/src/* ${web}/shared/*)
  if(page STREQUAL "explorer")  # The explorer offers the verifier for download.
    file(GLOB_RECURSE verifier CONFIGURE_DEPENDS ${web}/verifier/src/*)
    list(APPEND sources ${verifier})
  endif()
  set(file ${CMAKE_CURRENT_BINARY_DIR}/page_files.cpp)
  add_custom_command(OUTPUT ${file}
    COMMAND ${NODE_PROGRAM} ${web}/build.mjs ${page} ${namespace} ${file}
    DEPENDS ${sources} ${web}/build.mjs ${web}/bundle.mjs ${web}/svelte.mjs ${web}/package-lock.json
    VERBATIM)
  set(${out} ${file} PARENT_SCOPE)
endfunction()

# otento_standalone_page(TARGET PAGE FILE) adds a target that bundles web/PAGE into the single HTML file FILE.
function(otento_standalone_page target page file)
  set(web ${CMAKE_SOURCE_DIR}/web)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${web}/${page}/src/* ${web}/shared/*)
  add_custom_command(OUTPUT ${file}
    COMMAND ${NODE_PROGRAM} ${web}/build-standalone.mjs ${page} ${file}
    DEPENDS ${sources} ${web}/build-standalone.mjs ${web}/bundle.mjs ${web}/svelte.mjs ${web}/package-lock.json
    VERBATIM)
  add_custom_target(${target} DEPENDS ${file})
endfunction()
