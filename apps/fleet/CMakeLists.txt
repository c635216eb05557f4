otento_program(otento-fleet DEPS fleet_commands cli SOURCES fleet_main.cpp fleet_program.cpp ../shared/stop_signal.cpp)
