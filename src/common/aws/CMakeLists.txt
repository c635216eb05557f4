# Clients for AWS services and compatible servers.
otento_module(aws DEPS crypto jsonrpc net
  LIBS OpenSSL::Crypto pugixml::pugixml
  SOURCES retrying_client.cpp credential_process.cpp credentials.cpp http.cpp request.cpp s3.cpp s3_response.cpp service.cpp signer.cpp
  TESTS credential_process_test.cpp credentials_test.cpp http_test.cpp s3_response_test.cpp s3_test.cpp service_test.cpp signer_test.cpp)
