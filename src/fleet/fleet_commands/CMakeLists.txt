otento_module(fleet_commands
  DEPS machine cloud
  LIBS fmt::fmt
  SOURCES balance_command.cpp health_command.cpp host_client.cpp lambda_command.cpp node_commands.cpp settings.cpp
    stack_commands.cpp task_command.cpp task_services.cpp token_command.cpp up_command.cpp wait.cpp
  TESTS commands_test.cpp settings_test.cpp)
