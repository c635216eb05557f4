otento_module(custody
  DEPS aws coin money
  LIBS OpenSSL::Crypto PkgConfig::p11kit fmt::fmt
  SOURCES device_key.cpp keys.cpp kms.cpp master_key.cpp policy.cpp signer_socket.cpp token_key.cpp vault.cpp
  TESTS keys_test.cpp kms_test.cpp vault_test.cpp)
