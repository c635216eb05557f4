otento_module(net DEPS base
  LIBS Boost::headers CURL::libcurl OpenSSL::SSL Threads::Threads
  EXCEPTIONS  # Asio and Beast throw.
  SOURCES acceptor.cpp client.cpp credentials.cpp fetch.cpp http_client.cpp loop.cpp mailbox.cpp
    http_policy.cpp http_parser.cpp http_response.cpp http_connection.cpp http_server.cpp page.cpp
    message_connection.cpp websocket_connection.cpp
    frame.cpp tls_certificate.cpp tls_terminator.cpp tls.cpp session.cpp listener.cpp
    json_framer.cpp ipc_server.cpp
  TESTS fetch_test.cpp http_client_test.cpp http_policy_test.cpp http_parser_test.cpp http_server_test.cpp websocket_test.cpp
    frame_test.cpp tls_test.cpp tls_terminator_test.cpp session_test.cpp
    json_framer_test.cpp ipc_server_test.cpp mailbox_test.cpp response_stream_test.cpp)
