otento_module(cli
  DEPS base
  SOURCES completion.cpp flag.cpp flag_values.cpp help.cpp man_page.cpp markdown_page.cpp parser.cpp read_arguments.cpp value_kind.cpp version.cpp
  TESTS flag_test.cpp flag_values_test.cpp help_test.cpp markdown_page_test.cpp parser_test.cpp read_arguments_test.cpp value_kind_test.cpp)
set_source_files_properties(version.cpp PROPERTIES COMPILE_DEFINITIONS OTENTO_VERSION="${PROJECT_VERSION}")
