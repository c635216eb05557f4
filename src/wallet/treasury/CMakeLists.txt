otento_module(treasury
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp)
