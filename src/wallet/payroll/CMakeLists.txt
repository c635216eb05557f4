otento_module(payroll
  DEPS api
  LIBS fmt::fmt
  SOURCES feature.cpp handlers.cpp)
