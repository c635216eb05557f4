otento_module(treasury
  DEPS api
  LIBS fmt::fmt
  SOURCES allowance_handlers.cpp calendar.cpp feature.cpp grants.cpp indirect_actions.cpp jobs.cpp leavers.cpp raises.cpp
    recovery.cpp reminders.cpp renewal.cpp reversal_handlers.cpp reversals.cpp schedule.cpp schedule_changes.cpp services.cpp
  TESTS schedule_test.cpp)
