otento_program(otento-fleet DEPS fleet_commands cli SOURCES fleet_main.cpp fleet_program.cpp ../shared/stop_signal.cpp)

# The documented flag names and their aliases must both work. The invalid address ends `up` before it starts anything.
if(OTENTO_TESTS)
  set(unused_folder ${CMAKE_CURRENT_BINARY_DIR}/no-fleet)
  add_test(NAME fleet.flag_names COMMAND otento-fleet up --dir ${unused_folder} --random-ports --status-page invalid)
  add_test(NAME fleet.flag_aliases COMMAND otento-fleet up --dir ${unused_folder} --any-ports --page invalid)
  set_tests_properties(fleet.flag_names fleet.flag_aliases PROPERTIES
    PASS_REGULAR_EXPRESSION "--status-page invalid is not an address")
endif()
