otento_module(custody
  DEPS aws coin money sql
  LIBS OpenSSL::Crypto PkgConfig::p11kit fmt::fmt
  SOURCES daily_limits.cpp device_key.cpp local_signer.cpp kms.cpp master_key.cpp policy.cpp signer_socket.cpp pkcs11_key.cpp vault.cpp
  TESTS local_signer_test.cpp kms_test.cpp vault_test.cpp)
