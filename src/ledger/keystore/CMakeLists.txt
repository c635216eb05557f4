# Keys of accounts in password-protected files.
otento_module(keystore
  DEPS config
  LIBS OpenSSL::Crypto
  SOURCES accounts.cpp key_file.cpp key_folder.cpp password.cpp scrypt.cpp settings.cpp
  TESTS keystore_test.cpp password_test.cpp accounts_test.cpp)
