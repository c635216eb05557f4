# The error type and the error codes that the command-line tools share.
otento_module(tool_error DEPS base
  SOURCES tool_error.cpp
  TESTS tool_error_test.cpp)
