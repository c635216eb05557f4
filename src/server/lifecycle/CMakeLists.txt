otento_module(lifecycle
  DEPS backend
  EXCEPTIONS
  SOURCES archive_watch.cpp)
