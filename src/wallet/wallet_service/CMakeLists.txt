otento_module(wallet_service
  DEPS chat endpoints history directory notify shop social treasury
  LIBS fmt::fmt
  SOURCES init.cpp serve.cpp signer_process.cpp
  TESTS wallet_service_test.cpp)
