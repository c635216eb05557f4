otento_program(otento-wallet DEPS api config
  SOURCES signer_process.cpp wallet_init.cpp wallet_main.cpp wallet_program.cpp wallet_serve.cpp
    ../shared/stop_signal.cpp)
