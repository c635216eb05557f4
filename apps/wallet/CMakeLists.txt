otento_program(otento-wallet DEPS wallet_service config
  SOURCES wallet_main.cpp wallet_program.cpp ../shared/stop_signal.cpp)

if(OTENTO_TESTS)
  otento_closure(closure config)
  otento_include_root(root wallet_program_test ${closure})
  add_executable(wallet_program_test wallet_program.cpp wallet_program_test.cpp)
  target_include_directories(wallet_program_test PRIVATE ${root})
  target_link_libraries(wallet_program_test PRIVATE otento_config)
  otento_test_program(wallet_program_test)
  otento_unit_tests(wallet_program_test wallet)
endif()
