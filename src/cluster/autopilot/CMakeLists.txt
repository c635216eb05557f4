otento_module(autopilot
  DEPS base
  SOURCES autopilot.cpp settings.cpp
  TESTS autopilot_test.cpp settings_test.cpp simulation_test.cpp)

# Builds the autopilot again with deliberate faults, which its simulation must detect.
if(OTENTO_TESTS)
  add_executable(autopilot_fault_test autopilot.cpp settings.cpp fault_test.cpp)
  target_compile_definitions(autopilot_fault_test PRIVATE OTENTO_MUTATIONS)
  target_include_directories(autopilot_fault_test PRIVATE ${CMAKE_BINARY_DIR}/include/autopilot_test)
  target_link_libraries(autopilot_fault_test PRIVATE otento_base)
  otento_test_program(autopilot_fault_test)
  otento_unit_tests(autopilot_fault_test autopilot)
endif()
