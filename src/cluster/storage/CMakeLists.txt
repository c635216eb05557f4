# Durable bytes: the file-system port, the append-only segment log, the hard state.
otento_module(storage
  DEPS base
  SOURCES crc32c.cpp disk.cpp durable_file.cpp hard_state.cpp log_record.cpp log_recovery.cpp posix_disk.cpp
    provenance.cpp segment_index.cpp segment_log.cpp segment_log_cut.cpp slot_file.cpp
  TESTS crc32c_test.cpp disk_test.cpp hard_state_test.cpp log_record_test.cpp
    provenance_test.cpp segment_log_crash_test.cpp segment_log_test.cpp
  TEST_SOURCES testing/sim_disk.cpp)
