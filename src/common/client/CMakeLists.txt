otento_module(client DEPS net jsonrpc
  SOURCES call.cpp transport.cpp http_transport.cpp ipc_transport.cpp
  TESTS call_test.cpp transport_test.cpp)
