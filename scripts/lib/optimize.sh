# Sourced by scripts/up: the background job that builds the optimized programs and moves a cluster from the draft to them.
# Every function takes the cluster's folder first. The job holds a lock on optimize.pid for as long as it runs.

# Prints a JavaScript expression over `fleet`, the content of fleet.json. Prints nothing if the folder has no fleet.
read_fleet() {
    [ ! -e "$1/fleet.json" ] || node -p "const fleet = JSON.parse(fs.readFileSync(process.argv[1])); String($2)" "$1/fleet.json"
}

runs_draft() { [[ "$(read_fleet "$1" '[fleet, ...fleet.nodes].map((one) => one.binary)')" == */draft/bin/otento* ]]; }
wallet_runs_draft() { [[ "$(readlink "/proc/$(read_fleet "$1" 'fleet.walletProcess?.pid')/exe")" == "$BUILD/draft/"* ]]; }

# Switches a cluster's nodes and wallet to the optimized programs, which must have been built.
leave_draft() {
    local release="$BUILD/release/bin" wait=()
    if runs_draft "$1"; then
        if "$release/otento-fleet" status --dir "$1" >/dev/null 2>&1; then
            say "upgrading the nodes to the optimized build one at a time; the cluster stays available"
            wait=(--wait)
        fi
        "$release/otento-fleet" upgrade --binary "$release/otento" "${wait[@]}" --dir "$1" >&2
    fi
    if wallet_runs_draft "$1"; then
        say "restarting the wallet with the optimized build"
        kill "$(read_fleet "$1" fleet.walletProcess.pid)"  # The fleet starts the wallet that is next to its node program.
        await 60 wallet_has_restarted "$1" || die "the wallet did not restart; see $1/wallet/wallet.log"
    fi
}
wallet_has_restarted() { ! wallet_runs_draft "$1" && curl -sf -o /dev/null "http://$(read_fleet "$1" fleet.wallet)/api/start"; }

is_optimizing() { [ -e "$1/optimize.pid" ] && ! flock --shared --nonblock "$1/optimize.pid" true; }
optimizing_failed() { [ -s "$1/optimize.pid" ] && ! is_optimizing "$1"; }

# FOLDER TERMINAL PROGRAM...: the job itself. It empties optimize.pid when it succeeds, and reports its result on TERMINAL.
optimize() {
    local dir="$1" terminal="$2"
    shift 2
    echo "$$" >"$dir/optimize.pid"
    trap 'exit 143' TERM
    # shellcheck disable=SC2064  # The trap runs after the local variables are gone.
    trap "report_optimizing \$? $(printf '%q ' "$dir" "$terminal")" EXIT
    export OTENTO_BUILD_LOG="$dir/optimize.log"
    nice "$ROOT/scripts/build" release --only -- "$@"
    leave_draft "$dir"
    say "building the remaining 'otento' commands: import, export, archive, console"
    nice "$ROOT/scripts/build" release -- otento
}

# EXIT-CODE FOLDER TERMINAL
report_optimizing() {
    local text="the optimized build failed, but the cluster keeps running; see $2/optimize.log"
    case "$1" in
        0) text="the optimized build is complete: the cluster in $2 uses it, and all commands are in $BUILD/release/bin" ;;&
        0 | 143) : >"$2/optimize.pid" ;;&
        143) return ;;
    esac
    say "$text"
    [ ! -w "$3" ] || printf '\nscripts/up: %s\n' "$text" >"$3"
}

# FOLDER PROGRAM...: starts the job in its own session, so that it outlives the terminal. Does nothing if the job already runs.
start_optimizing() {
    local dir="$1" terminal
    shift
    terminal="$(tty <&2 || true)"
    (
        flock --wait 1 9 || exit 0
        echo starting >"$dir/optimize.pid"
        # shellcheck disable=SC2016  # The new shell expands its own arguments.
        setsid --fork bash -euo pipefail -c '. "$0/common.sh"; . "$0/optimize.sh"; optimize "$@"' "$ROOT/scripts/lib" \
            "$dir" "$terminal" "$@" </dev/null >"$dir/optimize.log" 2>&1
    ) 9>>"$dir/optimize.pid"
    await 30 has_started "$dir"
}
has_started() { [ "$(cat "$1/optimize.pid")" != starting ]; }

stop_optimizing() {
    if is_optimizing "$1"; then
        say "stopping the optimized build; the next scripts/up continues it"
        kill -- "-$(cat "$1/optimize.pid")" 2>/dev/null || true
        flock --shared --wait 60 "$1/optimize.pid" true || die "the optimized build did not stop; see $1/optimize.log"
    fi
    rm -f "$1/optimize.pid"
}

# Shows the job's output until it ends, and fails if it does.
await_optimizing() {
    if is_optimizing "$1"; then
        tail --lines 1 --follow --pid "$(cat "$1/optimize.pid")" "$1/optimize.log" >&2
        flock --shared "$1/optimize.pid" true
    elif optimizing_failed "$1"; then
        tail --lines 20 "$1/optimize.log" >&2
    fi
    ! optimizing_failed "$1" || die "the optimized build failed; correct the cause in $1/optimize.log, and run scripts/up again"
}
