otento_module(tracing DEPS execution jsonrpc
  LIBS fmt::fmt
  SOURCES guard.cpp step_text.cpp replay.cpp tracers.cpp call_recorder.cpp
    struct_logger.cpp call_tracer.cpp flat_call_tracer.cpp prestate_tracer.cpp four_byte_tracer.cpp noop_tracer.cpp
    mux_tracer.cpp
  TESTS guard_test.cpp)
