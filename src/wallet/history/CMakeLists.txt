otento_module(history
  DEPS social
  LIBS fmt::fmt
  SOURCES export_handlers.cpp feature.cpp history.cpp history_handlers.cpp merged_history.cpp proof_handlers.cpp proofs.cpp
  TESTS feed_test.cpp history_test.cpp)
