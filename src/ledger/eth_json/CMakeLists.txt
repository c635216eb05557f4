otento_module(eth_json
  DEPS jsonrpc types
  SOURCES call.cpp forms.cpp
  TESTS call_test.cpp forms_test.cpp)
