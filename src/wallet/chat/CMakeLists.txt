otento_module(chat
  DEPS jwt social
  LIBS fmt::fmt
  SOURCES chat_commands.cpp chat_links.cpp chat_replies.cpp feature.cpp slack_text.cpp
  TESTS chat_links_test.cpp slack_text_test.cpp)
