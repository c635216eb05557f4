otento_module(tlog
  DEPS crypto
  LIBS OpenSSL::Crypto
  SOURCES checkpoint.cpp keys.cpp lines.cpp note.cpp origin.cpp policy.cpp proof.cpp tree.cpp)
