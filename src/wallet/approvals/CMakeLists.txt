otento_module(approvals
  DEPS payments
  LIBS fmt::fmt
  SOURCES admin.cpp admin_operations.cpp approval_limit.cpp approvals.cpp audit_log.cpp proposals.cpp
  TESTS approvals_test.cpp)
