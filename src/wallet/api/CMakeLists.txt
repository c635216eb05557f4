otento_page(page_files wallet api)
otento_module(api
  DEPS payments identity
  LIBS fmt::fmt
  SOURCES access.cpp admin_handlers.cpp history_handlers.cpp routes.cpp chat_handlers.cpp context.cpp login.cpp openapi.cpp payment_handlers.cpp user_handlers.cpp server.cpp approval_handlers.cpp status_handlers.cpp csv_handlers.cpp token_handlers.cpp ${page_files}
  TESTS openapi_test.cpp)
