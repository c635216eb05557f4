otento_module(social
  DEPS treasury
  LIBS fmt::fmt
  SOURCES feature.cpp giving.cpp hidden_posts.cpp moderation.cpp moderation_handlers.cpp post_handlers.cpp post_index.cpp
    posts.cpp statistics.cpp statistics_handlers.cpp supply.cpp totals.cpp
  TESTS giving_test.cpp post_index_test.cpp)
