otento_module(health
  DEPS consensus p2p
  EXCEPTIONS
  SOURCES agreed_clock.cpp block_time_guard.cpp chain_agreement.cpp chain_health.cpp disk_failure.cpp
    leader_eligibility.cpp log_trust.cpp member_watch.cpp
  TESTS agreed_clock_test.cpp block_time_guard_test.cpp chain_agreement_test.cpp chain_health_test.cpp
    disk_failure_test.cpp leader_eligibility_test.cpp log_trust_test.cpp stall_detector_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../../common/disk/testing/sim_disk.cpp)
