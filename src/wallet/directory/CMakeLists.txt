otento_module(directory
  DEPS treasury
  LIBS fmt::fmt
  SOURCES feature.cpp handlers.cpp profiles.cpp scim_access.cpp scim_accounts.cpp scim_discovery.cpp scim_error.cpp
    scim_filter.cpp scim_groups.cpp scim_patch.cpp scim_protocol.cpp scim_resource.cpp scim_schema.cpp scim_server.cpp
    scim_store.cpp scim_token.cpp scim_users.cpp
  TESTS directory_test.cpp scim_patch_test.cpp)
