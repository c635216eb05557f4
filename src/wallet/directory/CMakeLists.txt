otento_module(directory
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp)
