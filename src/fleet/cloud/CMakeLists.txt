otento_module(cloud
  DEPS aws jwt cluster_client
  LIBS fmt::fmt pugixml::pugixml
  SOURCES aws_fleet.cpp ecs_tasks.cpp fleet_names.cpp lambda.cpp node_task.cpp registry.cpp target_group.cpp target_health.cpp variables.cpp
  TESTS aws_fleet_test.cpp ecs_tasks_test.cpp node_task_test.cpp registry_test.cpp target_group_test.cpp
  TEST_DEPS aws)
