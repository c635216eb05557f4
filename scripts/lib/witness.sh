# Sourced by scripts/up and scripts/setup, after clients.sh: builds litewitness, an independent witness, and runs it on
# loopback for a demonstration. A witness that the ledger's operator runs proves nothing to an outsider.
WITNESS_PROGRAMS="$CLIENTS/witness"

build_witness() {
    export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-$(go env GOFLAGS)} -buildvcs=false"
    go -C sources/tests/e2e/attest/go build -o "$PWD/" . filippo.io/torchwood/cmd/{litewitness,witnessctl}
}

witness_programs() {
    client_part witness tests/e2e/attest/go/{go.mod,go.sum,main.go}
}

# Builds the witness, or says what to install.
require_witness() {
    command -v ssh-agent >/dev/null || die "the witness keeps its key in ssh-agent, which is missing: run 'apt install openssh-client'"
    [ -e "$WITNESS_PROGRAMS/.otento-sources" ] || has_current_go ||
        die "--attest builds the witness litewitness with Go: install Go $GO_VERSION or newer, or run scripts/setup --all-tests"
    witness_programs
}

# witness_pid FOLDER NAME: prints the ID of the process in FOLDER/NAME.pid, and fails if that process has ended.
witness_pid() {
    local pid
    pid="$(cat "$1/$2.pid" 2>/dev/null)" && [ "$(readlink "/proc/$pid/cwd")" = "$(realpath "$1")" ] &&
        [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = "$2" ] && echo "$pid"
}

# stop_witness FOLDER
stop_witness() {
    local name pid
    for name in litewitness ssh-agent; do
        if pid="$(witness_pid "$1" "$name")"; then
            kill "$pid"
            while witness_pid "$1" "$name" >/dev/null; do sleep 0.05; done
        fi
    done
}

# start_witness FOLDER PORT: starts the witness unless it runs. A witness that has run before keeps its key and port.
start_witness() (
    mkdir -p "$1"
    cd "$1"
    if witness_pid . litewitness >/dev/null && witness_pid . ssh-agent >/dev/null; then exit 0; fi
    stop_witness .
    [ -e key ] || ssh-keygen -q -t ed25519 -N '' -C witness -f key
    [ -s address ] || echo "127.0.0.1:$2" >address
    rm -f agent.sock
    setsid ssh-agent -D -a agent.sock >agent.log 2>&1 </dev/null &
    echo $! >ssh-agent.pid
    SSH_AUTH_SOCK=agent.sock await 30 ssh-add -q key 2>>agent.log || die "ssh-agent does not start; see $1/agent.log"
    setsid "$WITNESS_PROGRAMS/litewitness" -name witness.localhost -db witness.db -ssh-agent agent.sock \
        -key "$(ssh-keygen -l -f key.pub | cut -d' ' -f2)" -listen "$(cat address)" >witness.log 2>&1 </dev/null &
    echo $! >litewitness.pid
    await 30 grep -qs 'listening\|ERROR' witness.log && sleep 0.2 && witness_pid . litewitness >/dev/null ||
        { stop_witness .; die "the witness does not start: $(tail -n 1 witness.log)"; }
)

# describe_witness FOLDER: prints the witness's verifier key and URL, as --witness takes them.
describe_witness() {
    echo "$(sed -n 's/.*vkey=\([^ ]*\).*/\1/p' "$1/witness.log") http://$(cat "$1/address")"
}

# enrol_log FOLDER POLICY: makes the witness accept the policy's log, as a witness's operator does once for each origin.
enrol_log() {
    local key control="$WITNESS_PROGRAMS/witnessctl" db="$1/witness.db"
    key="$(awk '$1 == "log" { print $2 }' "$2")"
    [[ "$("$control" list-logs -db "$db")" != *"${key%%+*}\""* ]] || return 0
    "$control" add-log -db "$db" -origin "${key%%+*}" >>"$1/enrol.log" 2>&1 &&
        "$control" add-key -db "$db" -origin "${key%%+*}" -key "$key" >>"$1/enrol.log" 2>&1 ||
        die "cannot enrol the log with the witness: $(tail -n 1 "$1/enrol.log")"
}
