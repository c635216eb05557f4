otento_module(wallet_service
  DEPS api
  LIBS fmt::fmt
  SOURCES init.cpp serve.cpp signer_process.cpp
  TESTS wallet_service_test.cpp)
