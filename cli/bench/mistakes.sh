#!/bin/sh
# Runs each drill with a wrong and a right variant again and again in one lab, and counts the verdicts.
#
#   mistakes.sh [TIMES [DRILL...]]      default: 20 runs of each such drill
#
# Exits with 1 unless, for each drill, all wrong variants showed the anomaly in at least 19 of 20 runs, and no right variant ever did.
set -u
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too
here=$(cd -- "${0%/*}" && pwd) || exit 1
muster=$here/../../muster
times=${1:-20}
case $times in '' | 0* | *[!0-9]*)
    echo "usage: mistakes.sh [TIMES [DRILL...]]" >&2
    exit 64
    ;;
esac
[ "$#" = 0 ] || shift
[ "$#" -gt 0 ] || set -- etcd-lock-fencing postgres-retry-idempotency postgres-isolation-levels postgres-2pc-vs-saga postgres-retry-storm \
    postgres-list-append postgres-list-append-failover
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster-mistakes.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/state"
trap '"$muster" heal >/dev/null 2>&1; "$muster" lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP

# verdict CHECK: prints the verdict of a check in the last run.
verdict() {
    awk -F '"' -v check="$1" '$2 == "check" { found = $4 == check } $2 == "verdict" && found { print $4; exit }' "$scratch/report.json"
}

"$muster" lab up --postgres 2 >"$scratch/log" 2>&1 || { cat "$scratch/log" >&2 && exit 1; }
status=0
for drill; do
    shown=0 prevented=0 failed=0 run=0
    while [ "$run" -lt "$times" ]; do
        run=$((run + 1))
        "$muster" run "$drill" --confirm lab -o json >"$scratch/report.json" 2>"$scratch/log"
        code=$?
        [ "$(verdict anomaly-shown)" != holds ] || shown=$((shown + 1))
        case $(verdict anomaly-prevented) in
            holds) prevented=$((prevented + 1)) ;;
            broken) failed=$((failed + 1)) ;;
        esac
        if [ "$code" != 0 ]; then
            echo "$drill, run $run: exit $code" >&2
            grep -m 1 '"sentence"' "$scratch/report.json" >&2 || tail -n 3 "$scratch/log" >&2
        fi
    done
    echo "$drill: $times runs; anomaly shown in $shown; right variants held in $prevented, failed in $failed"
    [ $((shown * 20)) -ge $((times * 19)) ] && [ "$failed" = 0 ] || status=1
done
exit "$status"
