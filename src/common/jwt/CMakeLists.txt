otento_module(jwt
  DEPS jsonrpc
  LIBS OpenSSL::Crypto
  SOURCES keys.cpp sign.cpp token.cpp authorizer.cpp
  TESTS keys_test.cpp token_test.cpp authorizer_test.cpp)
