otento_page(page_files wallet portal)
otento_module(portal
  DEPS bank identity
  LIBS fmt::fmt
  SOURCES access.cpp admin_calls.cpp book_calls.cpp calls.cpp chat_calls.cpp desk.cpp log_in.cpp openapi.cpp payment_calls.cpp people_calls.cpp portal.cpp proposals.cpp status_calls.cpp table_calls.cpp token_calls.cpp ${page_files}
  TESTS openapi_test.cpp)
