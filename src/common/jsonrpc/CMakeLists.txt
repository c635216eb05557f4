otento_module(jsonrpc
  DEPS types
  LIBS simdjson::simdjson
  SOURCES json.cpp writer.cpp envelope.cpp decode.cpp params.cpp call.cpp forms.cpp
  TESTS json_test.cpp writer_test.cpp envelope_test.cpp decode_test.cpp call_test.cpp forms_test.cpp)
