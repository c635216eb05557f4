otento_module(users
  DEPS crypto custody store
  LIBS fmt::fmt PkgConfig::utf8proc ${CCTZ_LIBRARY}
  SOURCES company.cpp images.cpp rejections.cpp sessions.cpp user_emails.cpp user_ids.cpp user_search.cpp user_text.cpp
    user_text_cache.cpp users.cpp
  TESTS company_test.cpp user_text_test.cpp)
