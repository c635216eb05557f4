#!/usr/bin/env bash
# Runs a compiler command, and appends its user time, system time and output file to the file OTENTO_UNIT_TIMES.
# scripts/bench build makes ccache run every compiler through this script.
arguments=" $* "
output="${arguments##* -o }"
TIMEFORMAT="%U %S ${output%% *}"
{ time "$@" 2>&3; } 3>&2 2>>"$OTENTO_UNIT_TIMES"
