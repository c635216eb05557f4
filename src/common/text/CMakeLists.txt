otento_module(text DEPS base
  SOURCES text_decoder.cpp text_file.cpp
  TESTS text_file_test.cpp)
