otento_page(page_files wallet api)
otento_module(api
  DEPS cli identity payments
  LIBS fmt::fmt
  SOURCES access.cpp admin_handlers.cpp approval_handlers.cpp audit_handlers.cpp chat_handlers.cpp context.cpp
    csv_handlers.cpp payroll_handlers.cpp dispatch.cpp errors.cpp history_handlers.cpp login.cpp openapi.cpp payment_handlers.cpp routes.cpp
    company_handlers.cpp features.cpp job_list.cpp jobs.cpp server.cpp status_handlers.cpp token_handlers.cpp user_handlers.cpp ${page_files}
    balance_audit_handlers.cpp balances.cpp live_streams.cpp payment_engine.cpp payment_intake.cpp proof_handlers.cpp
    access_state.cpp chat_commands.cpp slack_text.cpp task_pool.cpp user_admin_handlers.cpp user_jobs.cpp
  TESTS api_test.cpp payment_engine_test.cpp slack_text_test.cpp)
