otento_program(otento-console DEPS console config SOURCES console_main.cpp)
