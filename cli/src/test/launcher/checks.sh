# Sourced by the launcher's tests: counts the checks, and creates the fake Java.

passed=0 failed=0

# check NAME COMMAND...: counts one check, which passes if the command succeeds.
check() {
    check_name=$1
    shift
    if "$@"; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        echo "FAILED: $check_name"
        sed 's/^/    /' "$scratch/out" "$scratch/err" "$scratch/java" 2>/dev/null | tail -n 30
    fi
}

# untestable WHAT WHY: records what cannot be tested on this machine.
untestable() {
    echo "$1: $2" >>"$untested"
}

# run COMMAND...: sets code to the exit code; writes output and errors to the files that the other helpers read.
run() {
    : >"$scratch/java"
    code=0
    "$@" >"$scratch/out" 2>"$scratch/err" || code=$?
}

ended() { [ "$code" = "$1" ]; }
printed() { grep -q -e "$1" "$scratch/out"; }
on_stderr() { grep -q -e "$1" "$scratch/err"; }
silent() { ! [ -s "$scratch/err" ]; }
one_line() { [ "$(wc -l <"$scratch/err")" = 1 ]; }
java_saw() { grep -q -x -F -e "$1" "$scratch/java"; }
java_not_started() { ! [ -s "$scratch/java" ]; }
same() { [ "$1" = "$2" ]; }
all() {
    for all_one in "$@"; do eval "$all_one" || return 1; done
}

# within SECONDS COMMAND...: repeats the command until it succeeds; fails after SECONDS.
within() {
    within_end=$(($(date +%s) + $1))
    shift
    until "$@"; do
        [ "$(date +%s)" -le "$within_end" ] || return 1
        sleep 0.05
    done
}

# make_jdk HOME VERSION: creates a directory that looks like a JDK. Its java records how it was started, then runs the
# commands in the variable ACT.
make_jdk() {
    mkdir -p "$1/bin"
    printf 'IMPLEMENTOR="Test"\nJAVA_RUNTIME_VERSION="%s"\nJAVA_VERSION="%s"\n' "$2" "$2" >"$1/release"
    cat >"$1/bin/java" <<'EOF'
#!/bin/sh
{
    echo "home=${0%/bin/java}"
    echo "folder=$(pwd)"
    echo "net=$(readlink /proc/self/ns/net)"
    echo "uid=$(id -u)"
    echo "umask=$(umask)"
    echo "inside=${MUSTER_INSIDE_LAB:-}"
    for word; do echo "arg=$word"; done
} >>"$JAVA_SEEN"
eval "${ACT:-exit 0}"
EOF
    chmod +x "$1/bin/java"
    cp "$1/bin/java" "$1/bin/javac"
}
