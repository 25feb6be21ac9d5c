#!/bin/sh
# Measures `muster check` as a whole process, with its start and the reading: wall time and peak memory, as the median of RUNS (default: 5).
# Needs GNU time.
#
#   checker.sh registers PEER [FILE...]     beside another checker; the FILEs are recorded histories, such as Porcupine's etcd logs
#   checker.sh transactions [SIZE]          SIZE transactions (default: 100000), and ten times as many
#
# PEER is a program that is called as `PEER FILE...` with logs of a register in Porcupine's format. Like Muster, it exits with 0 if all are
# linearizable, and with 1 if one is not. Each checker gets LIMIT seconds (default: 60), and the peer MEMORY gigabytes (default: 8).
set -eu

home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
java_home='' class_path=''
# shellcheck source=/dev/null
for part in launcher/jdk bench/classes; do . "$home/cli/$part.sh"; done
scratch=$(mktemp -d "${TMPDIR:-/var/tmp}/checker.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
classes drills/checker
limit=${LIMIT:-60} history=$scratch/history

# measure COMMAND...: prints "SECONDS MEGABYTES VERDICT" of the median run. A run without a verdict is not repeated.
measure() {
    for _ in $(seq "${RUNS:-5}"); do
        begin=$(date +%s%N) code=0
        /usr/bin/time -q -f %M -o "$scratch/memory" timeout "$limit" "$@" >"$scratch/output" 2>&1 || code=$?
        case $code in
            0) verdict=holds ;;
            1) verdict=broken ;;
            124) verdict=timeout ;;
            *) verdict=exit-$code && head -n 2 "$scratch/output" >&2 ;;
        esac
        echo "$(($(date +%s%N) - begin)) $(cat "$scratch/memory") $verdict"
        [ "$code" -le 1 ] || break
    done | sort -n | awk '{ row[NR] = sprintf("%.3f %d %s", $1 / 1e9, $2 / 1024, $3) } END { print row[int((NR + 1) / 2)] }'
}

ours() { measure "$home/muster" check --timeout "${limit}s" "$@"; }

simulate() {
    class=$1
    shift
    "$java_home/bin/java" -cp "$class_path" "muster.checker.verdict.$class" "$history" "$@"
}

# row NAME MEASURED MEASURED: prints both with the ratio of their times, and fails if their verdicts contradict each other.
row() {
    echo "$2 $3" | awk -v name="$1" '{
        printf "%-36s %7s s %5s MB %-8s %7s s %5s MB %-8s %s%.2f\n", name, $1, $2, $3, $4, $5, $6, $6 ~ /holds|broken/ ? "" : "<", $1 / $4
        exit $3 $6 ~ /holdsbroken|brokenholds/
    }'
}

beside_peer() {
    name=$1
    shift
    row "$name" "$(ours "$@")" "$(measure prlimit --data="$((${MEMORY:-8} << 30))" "$peer" "$@")"
}

# register NAME OPERATIONS CLIENTS VALUES UNKNOWN valid|stale; 0 values means unique ones.
register() {
    name=$1
    shift
    simulate SimulatedRegister "$@"
    beside_peer "$name" "$history"
}

# transactions MODEL LEVEL SIZE: a history that keeps the level and no stronger one, so that it has anomalies to find too.
transactions() {
    simulate SimulatedDatabase "$@"
    ours --consistency "$2" "$history"
}

case ${1:-},$# in
    transactions,[12])
        size=${2:-100000}
        printf '%-36s %-27s %-27s ratio\n' history "$((size * 10)) transactions" "$size transactions"
        for model in list-append rw-register; do
            for level in strict-serializable serializable snapshot-isolation read-committed; do
                row "$model, $level" "$(transactions "$model" "$level" "$((size * 10))")" "$(transactions "$model" "$level" "$size")"
            done
        done
        ;;
    registers,[!1] | registers,??*)
        peer=$2
        shift 2
        printf '%-36s %-27s %-27s ratio\n' history Muster peer
        [ $# -eq 0 ] || beside_peer "$# recorded files" "$@"
        register '200, 5 clients, 5 values' 200 5 5 0 valid
        register '10000, 5 clients, 5 values' 10000 5 5 0 valid
        register '100000, 5 clients, 5 values' 100000 5 5 0 valid
        register '100000 unique, 10 clients, stale' 100000 10 0 0 stale
        register '2000, 25 clients, 5 values' 2000 25 5 0 valid
        register '6000 unique, 29 unknown, stale' 6000 8 0 29 stale
        echo 'The checks of a drill on a million calls, with the options of its JVM:'
        "$java_home/bin/java" @"$home/cli/launcher/jvm.options" -cp "$class_path" muster.engine.check.ChecksThroughput
        ;;
    *)
        echo 'usage: checker.sh registers PEER [FILE...] | transactions [SIZE]' >&2
        exit 64
        ;;
esac
