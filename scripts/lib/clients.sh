# Sourced by scripts/setup: installs web3.py, web3j, go-ethereum, scim2-tester and the OpenAPI tools, and builds their tests and examples.
# Each part has a folder in build/tools/clients, and is built again only when one of its sources changes.
CLIENTS="$TOOLS/clients"
GO_VERSION=1.24  # go-ethereum needs it. The releases that build with Debian 12's Go 1.19 cannot hash current headers.
MAVEN_DEPENDENCY_PLUGIN=org.apache.maven.plugins:maven-dependency-plugin:3.6.1
QUICK_JVM=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC)

has_current_go() {
    local version
    version="$(go env GOVERSION 2>/dev/null)" || return 1
    printf '%s\n' "go$GO_VERSION" "$version" | sort --version-sort --check=quiet
}

# Extracts Debian 13's Go into build/tools/go, unless a recent Go is installed. The packages come from the system's mirror,
# and apt verifies their signatures. The system's sources and packages do not change.
ensure_go() {
    has_current_go && return 0
    say "fetching Go $GO_VERSION from Debian 13 into build/tools"
    local mirror download apt package
    # shellcheck disable=SC2016  # apt expands the field.
    find_mirror() { apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' 'Identifier: Packages' | sed -n 1p; }
    [ -n "$(find_mirror)" ] || as_root apt-get update -qq
    mirror="$(find_mirror)"
    [ -n "$mirror" ] || die "apt has no Debian mirror to fetch Go from; install Go $GO_VERSION or newer"
    download="$(mktemp -d)"
    mkdir -p "$download/lists/partial"
    echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg target=Packages] $mirror trixie main" >"$download/sources.list"
    apt=(apt-get -qq -o "Dir::Etc::SourceList=$download/sources.list" -o Dir::Etc::SourceParts=-
        -o "Dir::State::Lists=$download/lists" -o "Dir::Cache=$download")
    chmod 755 "$download"  # As root, apt downloads with the user _apt.
    (cd "$download" && "${apt[@]}" update && "${apt[@]}" download "golang-$GO_VERSION-"{go,src}) >&2 ||
        die "cannot download Debian 13's Go; install Go $GO_VERSION or newer"
    rm -rf "$TOOLS/go-packages"
    mkdir -p "$TOOLS/go-packages"
    for package in "$download"/golang-*.deb; do
        dpkg-deb --extract "$package" "$TOOLS/go-packages"
    done
    rm -rf "$download"
    ln -sfn "go-packages/usr/lib/go-$GO_VERSION" "$TOOLS/go"
    hash -r
    has_current_go || die "the Go in $TOOLS/go does not run; install Go $GO_VERSION or newer"
}

# client_part NAME SOURCE...: runs build_NAME in an empty folder, unless that folder was built from the same sources.
# The folder keeps copies and a list of the sources, with which the tests detect an outdated build.
client_part() {
    local name="$1" part="$CLIENTS/$1" source current=yes
    shift
    [ "$(cat "$part/.otento-sources" 2>/dev/null)" = "$(printf '%s\n' "$@")" ] || current=
    for source in "$@"; do
        cmp -s "$ROOT/$source" "$part/sources/$source" || current=
    done
    [ -z "$current" ] || return 0
    say "building build/tools/clients/$name"
    rm -rf "$part"
    mkdir -p "$part/sources"
    (cd "$ROOT" && cp --parents "$@" "$part/sources")
    (cd "$part"; "build_$name" >&2)
    printf '%s\n' "$@" >"$part/.otento-sources"
}

build_contract() {
    node "$ROOT/tests/e2e/languages/artifacts.mjs" .
}

build_python() {
    python3 -m venv .
    bin/pip install --quiet --disable-pip-version-check --no-deps --no-compile -r sources/tests/e2e/languages/python/requirements.txt
}

build_scim() {
    python3 -m venv .
    bin/pip install --quiet --disable-pip-version-check --no-deps -r sources/tests/e2e/languages/scim/requirements.txt
}

build_openapi() {
    python3 -m venv .
    bin/pip install --quiet --disable-pip-version-check --no-deps -r sources/tests/e2e/languages/openapi/requirements.txt
}

build_java() {
    local tests=sources/tests/e2e/languages/java
    MAVEN_OPTS="${QUICK_JVM[*]} ${MAVEN_OPTS:-}" mvn --batch-mode --quiet --strict-checksums --file "$tests/pom.xml" \
        "$MAVEN_DEPENDENCY_PLUGIN:copy-dependencies" -DoutputDirectory="$PWD/lib"
    java "${QUICK_JVM[@]}" -cp 'lib/*' org.web3j.codegen.SolidityFunctionWrapperGenerator \
        -a ../contract/Counter.abi -b ../contract/Counter.bin -p contracts -o generated >/dev/null
    javac "${QUICK_JVM[@]/#/-J}" -cp 'lib/*' -d classes generated/contracts/Counter.java
    # The manifests of some libraries name files that do not exist, which -Xlint:path would report.
    javac "${QUICK_JVM[@]/#/-J}" -Xlint:all,-path -Werror -cp 'classes:lib/*' -d classes "$tests"/*.java sources/examples/clients/*.java
}

build_go() {
    export CGO_ENABLED=0 GOFLAGS="${GOFLAGS:-$(go env GOFLAGS)} -buildvcs=false"
    cp -r sources/tests/e2e/languages/go module
    cp sources/examples/clients/ethclient.go ../contract/Counter.{abi,bin} module
    cd module
    go run ./abigen >../counter.go
    mv ../counter.go .
    go build -o ../example .
    go test -vet=off -c -o ../test .
}

client_programs() {
    local tests=tests/e2e/languages examples=examples/clients
    local contract=("$examples/Counter.sol" "$tests/artifacts.mjs")
    client_part contract "${contract[@]}"
    client_part python "$tests/python/requirements.txt"
    client_part scim "$tests/scim/requirements.txt"
    client_part openapi "$tests/openapi/requirements.txt"
    client_part java "${contract[@]}" "$examples/Web3jExample.java" "$tests"/java/{pom.xml,Web3jTest.java}
    client_part go "${contract[@]}" "$examples/ethclient.go" "$tests"/go/{go.mod,go.sum,ethclient_test.go,abigen/main.go}
}
