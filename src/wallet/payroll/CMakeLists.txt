otento_module(payroll
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp handlers.cpp payroll.cpp payroll_batch.cpp payroll_file.cpp payroll_key.cpp payroll_queue.cpp
    payroll_recovery.cpp
  TESTS payroll_key_test.cpp payroll_test.cpp)
