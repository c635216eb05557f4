otento_module(identity
  DEPS jwt net messages
  LIBS OpenSSL::Crypto fmt::fmt
  SOURCES provider.cpp
  TESTS provider_test.cpp)
