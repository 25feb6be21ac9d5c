#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Runs one short drill and one kill -9 for each store, one Ctrl-C, and one drill on nodes, on a real lab: smoke.sh TREE, where TREE is a built copy.
# Prints the failed checks, then "launcher: N passed, N failed". No check depends on exact times.
set -u
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster smoke.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/a state"
muster="$tree/muster"
trap '"$muster" lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/verdicts.sh"
unset MUSTER_INSIDE_LAB

muster() { run "$muster" "$@"; }
healthy() { muster status && ended 0; }
injected() { grep -qs '"is":"fault-bit"' "$MUSTER_STATE_HOME/runs/$1"/2*/journal.jsonl; }

# write_drill NAME STORE TARGET: writes a drill whose fault lasts until the test ends it.
write_drill() {
    cat >"$scratch/$1.yaml" <<END
title: A member dies, and Muster is interrupted
believes: The member is recovered.
teaches: [healing]
store: $2
workload: {clients: 3, rate: 30/s, keys: 4, reads: 50%, deadline: 1s}
timeline:
  - steady: 1s
  - inject: {fault: kill, target: $3, for: 3m}
expect:
  - lost-writes: 0
runbook: {symptom: none, first: none, decide: none, verify: none}
END
}

muster lab up --postgres 2
check "a lab of both stores comes up" ended 0

for name in etcd-leader-kill postgres-failover; do
    shorten "$tree/drills/catalog/$name.yaml" "$scratch" 4
    within 60 healthy
    muster run "$scratch/$name.yaml" --confirm lab
    check "$name loses nothing, has its effect, and is recovered" ran_soundly "$name"
done

for each in etcd:leader postgres:primary; do
    name=killed-${each%:*}
    write_drill "$name" "${each%:*}" "${each#*:}"
    within 60 healthy
    # The launcher executes Java, so its process id is Java's.
    "$muster" run "$scratch/$name.yaml" --confirm lab >"$scratch/out" 2>"$scratch/err" </dev/null &
    check "$name injects its fault" within 120 injected "$name"
    kill -KILL $!
    wait $! 2>/dev/null
    muster run "$scratch/$name.yaml" --confirm lab
    check "after kill -9 in $name, the next run names the open fault and ends with 4" all 'ended 4' 'on_stderr "kill of [mp][0-9] on lab"' \
        'on_stderr "muster heal"'
    muster heal
    check "after kill -9 in $name, heal recovers the lab" all 'ended 0' 'within 60 healthy'
done

# Presses Ctrl-C in a separate terminal while a member is down.
write_drill interrupted etcd follower
cat >"$scratch/in-terminal" <<END
'$muster' run '$scratch/interrupted.yaml'
echo "ended=\$?" >'$scratch/ended'
END
(
    within 120 injected interrupted
    printf '\003'
    within 120 test -s "$scratch/ended"
) | script -qec "trap : INT; . '$scratch/in-terminal'" /dev/null >"$scratch/out" 2>&1
check "Ctrl-C while a member is dead heals it, and ends with 130" all \
    'same "$(cat "$scratch/ended")" ended=130' 'printed "reverting open faults"'
check "after Ctrl-C the lab is whole" all 'within 60 healthy' 'printed "healthy, tolerates 1 more"'
muster heal --dry-run
check "and no fault is open" ended 0

muster lab down
check "the lab goes down, and no process of it is left" all 'ended 0' '! pgrep -f "$MUSTER_STATE_HOME/lab" >/dev/null'

cat >"$scratch/short-broadcast.yaml" <<END
title: A node is cut off
believes: Every message reaches it afterwards.
teaches: [gossip]
store: nodes
workload: {kind: broadcast, clients: 3, rate: 20/s, deadline: 1s}
timeline:
  - steady: 1s
  - inject: {fault: {cut: {from: rest}}, target: minority, for: 3s}
  - steady: 2s
decision: own-program
runbook: gossip-diverges
END
muster run "$scratch/short-broadcast.yaml" --nodes 3
check "the reference nodes resend what a cut has lost" all 'printed "^  nothing-lost  *holds"' 'printed "^  fault-effective  *holds"' \
    'ended "$(exit_for "$MUSTER_STATE_HOME/runs/short-broadcast/latest/report.json")"'
muster run "$scratch/short-broadcast.yaml" --nodes 3 --program "sh -c 'echo the reason >&2; exit 7'"
check "a program that ends at once is told why" all 'ended 3' 'on_stderr "exit code 7"' 'on_stderr "the reason"'

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
