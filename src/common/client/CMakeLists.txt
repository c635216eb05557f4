otento_module(client DEPS net jsonrpc
  SOURCES transport.cpp http_transport.cpp ipc_transport.cpp
  TESTS transport_test.cpp)
