otento_page(page_files wallet api)
otento_module(api
  DEPS accounts cli identity
  LIBS fmt::fmt
  SOURCES access.cpp access_state.cpp balances.cpp context.cpp dispatch.cpp errors.cpp features.cpp input.cpp jobs.cpp
    live_streams.cpp login.cpp openapi.cpp output.cpp payment_engine.cpp payment_intake.cpp responses.cpp routes.cpp server.cpp
    task_pool.cpp uploads.cpp ${page_files}
  TESTS input_output_test.cpp payment_engine_test.cpp)
