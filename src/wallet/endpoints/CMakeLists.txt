otento_module(endpoints
  DEPS payroll
  LIBS fmt::fmt
  SOURCES admin_handlers.cpp approval_handlers.cpp audit_handlers.cpp balance_audit_handlers.cpp company_handlers.cpp feature.cpp
    payment_handlers.cpp status_handlers.cpp token_handlers.cpp user_admin_handlers.cpp user_handlers.cpp
  TESTS api_test.cpp
  TEST_DEPS chat history)
