otento_module(health
  DEPS consensus p2p
  EXCEPTIONS
  SOURCES agreed_clock.cpp block_time_guard.cpp chain_agreement.cpp chain_health.cpp disk_trouble.cpp doubts.cpp
    fitness.cpp member_watch.cpp
  TESTS agreed_clock_test.cpp attention_test.cpp block_time_guard_test.cpp chain_agreement_test.cpp
    chain_health_test.cpp disk_trouble_test.cpp doubts_test.cpp fitness_test.cpp
  TEST_SOURCES ../../ledger/chain/testing/fixture.cpp ../storage/testing/sim_disk.cpp
  TEST_DEPS datadir)
