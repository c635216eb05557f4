otento_module(client DEPS net jsonrpc
  LIBS CURL::libcurl
  SOURCES transport.cpp http_transport.cpp ipc_transport.cpp
  TESTS transport_test.cpp)
