otento_module(backend
  DEPS runtime datadir rpc jwt
  LIBS prometheus-cpp::core
  EXCEPTIONS
  SOURCES backend.cpp displayed_time.cpp http_modules.cpp metrics.cpp open_files.cpp operator_access.cpp readiness.cpp
    rpc_listeners.cpp
  TESTS displayed_time_test.cpp http_modules_test.cpp metrics_test.cpp open_files_test.cpp operator_access_test.cpp
    readiness_test.cpp)
