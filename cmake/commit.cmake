# Writes the source's commit hash to a C++ file, only if it has changed.
# Usage: cmake -DSOURCE=folder -DOUT=x.cpp -P commit.cmake
cmake_minimum_required(VERSION 3.25)
execute_process(COMMAND git --no-optional-locks --git-dir=${SOURCE}/.git describe --always --dirty --exclude=* --abbrev=12
  WORKING_DIRECTORY ${SOURCE} OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT commit)
  set(commit "unknown, built without a git repository")
endif()
file(CONFIGURE OUTPUT ${OUT} CONTENT "// Made by cmake/commit.cmake.
#include <apps/shared/commands.hpp>

std::string_view otento::apps::source_commit() noexcept { return \"@commit@\"; }
" @ONLY)
