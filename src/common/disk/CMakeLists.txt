otento_module(disk
  DEPS base
  SOURCES disk.cpp durable_file.cpp posix_disk.cpp
  TESTS disk_test.cpp
  TEST_SOURCES testing/sim_disk.cpp)
