# Headers of the standard library and of GoogleTest, parsed once instead of by every file: a third of a clean build.
# Files still include what they use: the preset `clang` builds without this and finds what is missing.
#
# otento_precompiled(target set): `plain` for modules without exceptions, `exceptions`, or `test`.
option(OTENTO_PRECOMPILED "Parse standard headers once" ON)

set(OTENTO_STANDARD_HEADERS <algorithm> <array> <atomic> <chrono> <cstdint> <deque> <functional> <map> <memory>
  <optional> <set> <span> <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector>)

# Optimizing the tests' own code takes far longer than running it. The modules under test are built as they ship.
set(OTENTO_TEST_OPTIONS -O0 $<$<CXX_COMPILER_ID:GNU>:-ffold-simple-inlines>)
# With sanitizers, the same holds for Boost's templates. The modules without exceptions, where tests spend their time, stay optimized.
set(OTENTO_EXCEPTIONS_OPTIONS)
if(OTENTO_SANITIZE)
  set(OTENTO_EXCEPTIONS_OPTIONS -O0)
endif()

function(otento_precompiled target set)
  if(set STREQUAL exceptions)
    target_compile_options(${target} PRIVATE ${OTENTO_EXCEPTIONS_OPTIONS})
  endif()
  if(NOT OTENTO_PRECOMPILED)
    return()
  endif()
  if(NOT TARGET otento_precompiled_${set})
    set(nothing ${CMAKE_BINARY_DIR}/precompiled_${set}.cpp)
    file(CONFIGURE OUTPUT ${nothing} CONTENT "// CMake makes precompiled headers for targets with sources only.\n")
    add_library(otento_precompiled_${set} OBJECT ${nothing})
    target_link_libraries(otento_precompiled_${set} PRIVATE otento_warnings otento_options)
    target_precompile_headers(otento_precompiled_${set} PRIVATE ${OTENTO_STANDARD_HEADERS})
    if(set STREQUAL plain)
      target_compile_options(otento_precompiled_${set} PRIVATE -fno-exceptions)
    elseif(set STREQUAL exceptions)
      target_compile_options(otento_precompiled_${set} PRIVATE ${OTENTO_EXCEPTIONS_OPTIONS})
    elseif(set STREQUAL test)
      target_compile_options(otento_precompiled_${set} PRIVATE ${OTENTO_TEST_OPTIONS})
      target_link_libraries(otento_precompiled_${set} PRIVATE GTest::gtest GTest::gmock)
      target_precompile_headers(otento_precompiled_${set} PRIVATE <filesystem> <fstream> <gmock/gmock.h> <gtest/gtest.h>)
    endif()
  endif()
  target_precompile_headers(${target} REUSE_FROM otento_precompiled_${set})
endfunction()

function(otento_test_options target)
  target_compile_options(${target} PRIVATE ${OTENTO_TEST_OPTIONS})
  otento_precompiled(${target} test)
endfunction()
