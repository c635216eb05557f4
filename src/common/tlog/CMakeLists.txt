otento_module(tlog
  DEPS crypto
  LIBS OpenSSL::Crypto
  SOURCES checkpoint.cpp keys.cpp lines.cpp note.cpp origin.cpp policy.cpp proof.cpp tree.cpp
  TESTS checkpoint_test.cpp keys_test.cpp note_test.cpp policy_test.cpp proof_test.cpp tree_test.cpp)
