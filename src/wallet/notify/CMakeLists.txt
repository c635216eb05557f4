otento_module(notify
  DEPS chat
  LIBS fmt::fmt CURL::libcurl ${CCTZ_LIBRARY}
  SOURCES activities.cpp addresses.cpp collector.cpp email.cpp feature.cpp integration_handlers.cpp message_sender.cpp
    notification_handlers.cpp notifications.cpp options.cpp outbox.cpp posts.cpp service.cpp slack_client.cpp slack_manifest.cpp
    transport.cpp webhooks.cpp wording.cpp
  TESTS collector_test.cpp formats_test.cpp)
