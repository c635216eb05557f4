otento_module(cloud
  DEPS aws jwt cluster_client
  LIBS fmt::fmt pugixml::pugixml
  SOURCES aws_fleet.cpp control.cpp diagnosis.cpp ecs_tasks.cpp fleet_names.cpp join_tokens.cpp lambda.cpp node_task.cpp
    registry.cpp stack.cpp target_group.cpp target_health.cpp task_policy.cpp tolerance.cpp variables.cpp
  TESTS aws_fleet_test.cpp control_test.cpp diagnosis_test.cpp ecs_tasks_test.cpp join_tokens_test.cpp node_task_test.cpp
    registry_test.cpp stack_test.cpp target_group_test.cpp task_policy_test.cpp tolerance_test.cpp
  TEST_DEPS aws)
