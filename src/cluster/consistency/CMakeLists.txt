otento_module(consistency
  DEPS chain txpool
  SOURCES coordinator.cpp filter_table.cpp frames.cpp head_announcer.cpp member_rounds.cpp read_lease.cpp responder.cpp
  TESTS coordinator_test.cpp filter_table_test.cpp frames_test.cpp)
