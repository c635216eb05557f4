otento_module(directory
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp handlers.cpp profiles.cpp scim_token.cpp)
