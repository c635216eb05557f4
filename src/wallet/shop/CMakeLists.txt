otento_module(shop
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp)
