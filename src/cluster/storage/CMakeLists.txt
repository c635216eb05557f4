# Durable bytes: the append-only segment log and the hard state.
otento_module(storage
  DEPS disk
  SOURCES crc32c.cpp hard_state.cpp log_record.cpp log_recovery.cpp
    provenance.cpp segment_index.cpp segment_log.cpp segment_log_cut.cpp slot_file.cpp
  TESTS crc32c_test.cpp hard_state_test.cpp log_record_test.cpp
    provenance_test.cpp segment_log_crash_test.cpp segment_log_test.cpp
  TEST_SOURCES ../../common/disk/testing/sim_disk.cpp)
