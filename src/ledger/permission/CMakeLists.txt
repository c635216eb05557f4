otento_module(permission DEPS state
  LIBS fmt::fmt
  SOURCES admission.cpp call_data.cpp registry.cpp rights.cpp slots.cpp
  TESTS permission_test.cpp)
