otento_program(otento-fleet DEPS machine cloud cli
  SOURCES balance_command.cpp fleet_client.cpp fleet_commands.cpp fleet_health.cpp fleet_main.cpp fleet_program.cpp
    fleet_settings.cpp fleet_token.cpp fleet_up.cpp fleet_wait.cpp lambda_command.cpp task_command.cpp
    ../shared/stop_signal.cpp)
