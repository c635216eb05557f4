otento_module(notify
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp)
