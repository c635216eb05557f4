otento_module(history
  DEPS social
  LIBS fmt::fmt
  SOURCES export_handlers.cpp feature.cpp history_handlers.cpp proof_handlers.cpp
  TESTS feed_test.cpp)
