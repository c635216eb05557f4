# Sourced by the scripts: where we are, how we speak, how we become root.
ROOT="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
BUILD="$ROOT/build"
TOOLS="$BUILD/tools"
export PATH="$TOOLS/node/bin:$TOOLS/go/bin:$PATH"

say() { printf '\033[1m==>\033[0m %s\n' "$*" >&2; }
die() { printf 'error: %s\n' "$*" >&2; exit 1; }

as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        die "needs root to run: $* (run scripts/setup as root, or install sudo)"
    fi
}

# await SECONDS COMMAND...: repeats the command until it succeeds, and fails when the time is up.
await() {
    local deadline=$((SECONDS + $1))
    shift
    until "$@"; do
        [ "$SECONDS" -lt "$deadline" ] || return 1
        sleep 0.1
    done
}

# lock NAME HOLDER: waits until no other script holds the lock NAME, and keeps it until this script and its children have ended.
# A script that runs in the background sets OTENTO_BUILD_LOG to the file with its output, which a waiting script then shows.
lock() {
    local file="$BUILD/$1.lock" log
    mkdir -p "$BUILD"
    exec 8>>"$file"
    if ! flock --nonblock 8; then
        say "waiting for $2"
        log="$(cat "$file")"
        if [ -f "$log" ] && [ "$log" != "${OTENTO_BUILD_LOG:-}" ]; then
            flock 8 &
            tail --lines 1 --follow --pid $! "$log" >&2
        fi
        flock 8
    fi
    printf '%s' "${OTENTO_BUILD_LOG:-}" >"$file"
}

# Major version of the Node.js on PATH; 0 if there is none.
node_major() {
    local version
    version="$(node --version 2>/dev/null || true)"
    version="${version#v}"
    printf '%s' "${version%%.*}" | grep -E '^[0-9]+$' || echo 0
}
