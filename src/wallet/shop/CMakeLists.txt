otento_module(shop
  DEPS treasury
  LIBS fmt::fmt
  SOURCES feature.cpp handlers.cpp paging.cpp redemption_export.cpp redemption_handlers.cpp redemption_store.cpp redemptions.cpp
    request_handlers.cpp requests.cpp reward_handlers.cpp rewards.cpp services.cpp
  TESTS shop_rules_test.cpp shop_test.cpp)
