# Keys of accounts in password-protected files.
otento_module(keystore
  DEPS config
  LIBS OpenSSL::Crypto PkgConfig::utf8proc
  SOURCES accounts.cpp key_file.cpp key_folder.cpp password.cpp plain_keys.cpp scrypt.cpp settings.cpp
  TESTS keystore_test.cpp password_test.cpp accounts_test.cpp)
