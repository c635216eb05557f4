otento_module(consensus
  DEPS ordering autopilot chain txpool
  SOURCES classic_seal.cpp block_hints.cpp cluster_settings.cpp ledger.cpp offers.cpp member.cpp membership.cpp membership_service.cpp autopilot_driver.cpp read_service.cpp relay.cpp relay_frames.cpp seal.cpp
    speculation.cpp
  TESTS block_pace_test.cpp cluster_settings_test.cpp ledger_test.cpp member_test.cpp membership_service_test.cpp membership_test.cpp read_service_test.cpp relay_test.cpp seal_test.cpp
  TEST_SOURCES ../../common/disk/testing/sim_disk.cpp)
