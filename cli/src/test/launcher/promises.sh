#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Runs a sample of the tests in cli/bench: Muster is killed, gets signals, and runs twice at once, and must leave nothing:
# promises.sh TREE, where TREE is a built copy. Prints the failed checks, then "launcher: N passed, N failed".
set -u
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster promises.XXXXXX") || exit 1
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
code=0
unset MUSTER_INSIDE_LAB MUSTER_STATE_HOME

# at_least N FILE PATTERN: exit 0 if at least N results match. A sample in which nothing happened proves nothing.
at_least() {
    [ "$(cut -f 1-5 "$2" | grep -c "$3")" -ge "$1" ]
}

run sh "$tree/cli/bench/soak.sh" --each --cuts 11 --labs 4 --results "$scratch/cuts"
check "Muster is killed at every step, for every fault of etcd: nothing is left, and nothing unreported" all 'ended 0' \
    'at_least 1 "$scratch/cuts" "	healed$\|	healed	"' 'at_least 3 "$scratch/cuts" "	reported$\|	reported	"'
run sh "$tree/cli/bench/soak.sh" --store postgres --each --cuts 11 --labs 3 --results "$scratch/cuts-postgres"
check "Muster is killed at every step, for every fault of PostgreSQL, promotions among them: nothing is left, and nothing unreported" \
    all 'ended 0' 'at_least 1 "$scratch/cuts-postgres" "	healed$\|	healed	"' \
    'at_least 4 "$scratch/cuts-postgres" "	reported$\|	reported	"' 'at_least 1 "$scratch/cuts-postgres" "	act-\(began\|done\)	"'
run sh "$tree/cli/bench/signals.sh" --times 3 --labs 2 --results "$scratch/signals"
check "Ctrl-C, SIGTERM and a closed terminal heal at any moment" all 'ended 0' 'at_least 3 "$scratch/signals" "	healed$\|	over$"'
run sh "$tree/cli/bench/races.sh" --times 4 --labs 2 --results "$scratch/races"
check "two drills at once never have two injections open" all 'ended 0' 'at_least 2 "$scratch/races" "	\(one\|both\) ran"'

# Simulates a recovery script that reports success but does nothing.
export MUSTER_STATE_HOME="$scratch/a state"
muster="$tree/muster"
trap '"$muster" lab down >/dev/null 2>&1; rm -rf "$scratch"' EXIT
run "$muster" lab up
lab="$MUSTER_STATE_HOME/lab"
mv "$lab/etcd.sh" "$lab/etcd.whole"
cat >"$lab/etcd.sh" <<'END'
[ "$1" != start ] || [ ! -e "${0%/*}/broken" ] || { echo "$2: started" && exit 0; }
exec sh "${0%/*}/etcd.whole" "$@"
END
: >"$lab/broken"
cat >"$scratch/cut-short.yaml" <<'END'
title: A follower dies for a moment
believes: Its heal is broken.
teaches: [healing]
store: etcd
workload: {clients: 9, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 1s
  - inject: {fault: kill, target: follower, for: 1s}
expect:
  - lost-writes: 0
runbook: {symptom: none, first: none, decide: none, verify: none}
END
run "$muster" run "$scratch/cut-short.yaml"
check "a heal that did nothing is found by the clean check, and ends with 4" all 'ended 4' \
    'grep -q "^NOT RECOVERED" "$scratch/out"' 'grep -q "etcd.sh. start m" "$scratch/out"'
run "$muster" run "$scratch/cut-short.yaml"
check "nothing is broken on top of it" all 'ended 4' 'on_stderr "muster heal"'
run "$muster" heal
check "a heal that does nothing again is not believed" ended 4
rm "$lab/broken"
run "$muster" heal
check "it is healed once the heal works" ended 0

: >"$lab/broken"
rm -r "$MUSTER_STATE_HOME/runs"
"$muster" run "$scratch/cut-short.yaml" >"$scratch/out" 2>"$scratch/err" &
# A folder in the place of the report makes it unwritable, also for root.
block_report() { for run in "$MUSTER_STATE_HOME"/runs/cut-short/2*; do [ -d "$run" ] && mkdir -p "$run/report.json/x"; done; }
within 60 block_report
wait $!
code=$?
check "an open fault outranks a report that cannot be written" all 'ended 4' 'on_stderr "next: muster heal"' '! printed "^NOT RECOVERED"'

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
