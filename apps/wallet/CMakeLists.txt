otento_program(otento-wallet DEPS wallet_service config
  SOURCES wallet_main.cpp wallet_program.cpp ../shared/stop_signal.cpp)
