otento_module(custody
  DEPS aws coin money sql
  LIBS OpenSSL::Crypto PkgConfig::p11kit fmt::fmt
  SOURCES daily_limits.cpp device_key.cpp local_signer.cpp kms.cpp master_key.cpp policy.cpp signer_socket.cpp signing_device.cpp pkcs11_key.cpp vault.cpp
  TESTS local_signer_test.cpp kms_test.cpp signing_device_test.cpp vault_test.cpp)

if(TARGET custody_test)
  add_library(own_iv_token MODULE testing/own_iv_token.cpp)
  target_link_libraries(own_iv_token PRIVATE PkgConfig::p11kit otento_warnings)
  add_dependencies(custody_test own_iv_token)
  set_property(SOURCE local_signer_test.cpp APPEND PROPERTY
    COMPILE_DEFINITIONS OWN_IV_TOKEN_PATH="$<TARGET_FILE:own_iv_token>")
endif()
