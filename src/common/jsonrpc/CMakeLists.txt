otento_module(jsonrpc
  DEPS base
  LIBS simdjson::simdjson
  SOURCES json.cpp writer.cpp envelope.cpp decode.cpp params.cpp
  TESTS json_test.cpp writer_test.cpp envelope_test.cpp decode_test.cpp)
