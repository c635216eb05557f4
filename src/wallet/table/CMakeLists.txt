otento_module(table
  DEPS text messages
  LIBS PkgConfig::expat PkgConfig::libzip fmt::fmt
  SOURCES cell_value.cpp delimited.cpp encoding.cpp headings.cpp package.cpp records.cpp workbook.cpp
  TESTS records_test.cpp workbook_test.cpp
  TEST_DEPS money)
