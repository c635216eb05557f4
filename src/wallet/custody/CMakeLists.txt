otento_module(custody
  DEPS aws coin money sql
  LIBS OpenSSL::Crypto PkgConfig::p11kit fmt::fmt
  SOURCES daily_limits.cpp device_key.cpp local_signer.cpp kms.cpp master_key.cpp policy.cpp signer_socket.cpp signing_device.cpp pkcs11_key.cpp vault.cpp
  TESTS local_signer_test.cpp kms_test.cpp signing_device_test.cpp vault_test.cpp)

if(TARGET custody_test)
  add_library(own_iv_token MODULE testing/own_iv_token.cpp)
  target_link_libraries(own_iv_token PRIVATE PkgConfig::p11kit otento_warnings)
  add_dependencies(custody_test_settings own_iv_token)
  set_target_properties(own_iv_token PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
endif()
