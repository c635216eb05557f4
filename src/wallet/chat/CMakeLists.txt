otento_module(chat
  DEPS api
  LIBS fmt::fmt
  SOURCES chat_commands.cpp feature.cpp slack_text.cpp
  TESTS slack_text_test.cpp)
