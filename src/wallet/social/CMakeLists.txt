otento_module(social
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp)
