#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Tests the commands on a lab that drills and manual faults change: commands.sh TREE, where TREE is a built copy. Prints the failed checks, then
# "launcher: N passed, N failed". No check depends on exact times, so that other tests may run meanwhile.
set -u
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster commands.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/a state"
muster="$tree/muster"
trap '"$muster" lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/verdicts.sh"
code=0
unset MUSTER_INSIDE_LAB
: >"$scratch/java"

muster() { run "$muster" "$@"; }
no_lab() { ! [ -e "$MUSTER_STATE_HOME/lab" ] && ! pgrep -f "data-dir=$MUSTER_STATE_HOME" >/dev/null; }

# A run starts the lab and waits for a confirmation in its terminal. Meanwhile a second run injects a fault into that lab, and "lab down" must be
# refused.
broken() { grep -q '"is":"fault-bit"' "$MUSTER_STATE_HOME"/runs/etcd-leader-kill/*/journal.jsonl 2>/dev/null; }
(
    within 60 printed 'to continue: '
    "$muster" run etcd-leader-kill >"$scratch/second" 2>&1 &
    within 60 broken
    "$muster" lab down >"$scratch/third" 2>&1
    echo $? >>"$scratch/third"
    echo no
    wait $!
) | script -qec "'$muster' run etcd-quorum-loss" /dev/null >"$scratch/out" 2>&1
check "'no' leaves the lab to the drill that runs in it" printed 'The lab stays up'
run cat "$scratch/third"
check "'lab down' is refused, and names that drill" all 'printed etcd-leader-kill/' 'printed "^3$"'
run cat "$scratch/second"
check "the last run takes down the lab that a run brought up" all 'printed "lost-writes *holds"' no_lab

muster report etcd-leader-kill -o json
check "a report is written again from the evidence alone" all 'printed "muster.report/1"' 'sound "$scratch/out"' \
    'ended "$(exit_for "$scratch/out")"'

printf '\ny\ny\nn\ny\ny\ny\ny\ny\ny\ny\n\ny\ny\ny\ny\ny\ny\n\ny\ny\ny\ny\ny\ny\n' |
    script -qec "'$muster' exam whiteboard" /dev/null >"$scratch/out" 2>&1
check "the drawings of the exam are checked by their author" printed '21 of 22 points'

# Kills Muster after it has entered its new lab, before the second JVM can take that lab down.
"$muster" observe >"$scratch/out" 2>&1 &
entered() { grep -qsa MUSTER_INSIDE_LAB= "/proc/$!/environ"; }
until entered || ! kill -0 $!; do :; done
kill -9 $!
wait $! 2>/dev/null
check "the watchdog takes down a lab whose command was killed while it entered" all 'printed "healthy after"' 'within 30 no_lab'

# killed_run WORD...: kills a run while its fault is open.
killed_run() {
    "$muster" run etcd-follower-kill "$@" >"$scratch/out" 2>&1 </dev/null &
    within 120 fault_is_open
    kill -9 $!
    wait $! 2>/dev/null
}
fault_is_open() { tail -n 1 "$MUSTER_STATE_HOME/ledger.jsonl" 2>/dev/null | grep -q '"is":"intent"'; }
killed_run
muster heal --dry-run
check "a dry run says that the lab of a killed run is up" all 'ended 4' 'on_stderr "still up"' '! no_lab'
muster heal
check "heal takes down the temporary lab of a killed run" all 'ended 0' 'on_stderr "lab of the interrupted run is down"' no_lab
killed_run --keep
muster heal
check "heal keeps a lab that the killed run was to keep, and says so" all 'ended 0' 'on_stderr "still up.*muster lab down"' '! no_lab'
muster lab down

muster lab up
run env MUSTER_JAVA_OPTIONS='-XX:AOTMode=off -Xlog:class+load' "$muster" status
check "a plain status does not load Jackson databind" all 'ended 0' 'printed muster.lab.LabFacts' '! printed jackson.databind'
run sh -c 'umask 027; echo umask | "$1" lab shell m1' - "$muster"
check "a shell of the lab has the user's umask" printed 0027
cp "$tree/drills/catalog/etcd-follower-kill.yaml" "$scratch/own.yaml"
ln -s . "$scratch/é '\$x"
muster plan "$scratch/é '\$x/own.yaml"
check "arguments arrive unchanged inside the lab" ended 0
muster run etcd-disk-full --confirm lab
check "a disk that is not a member's own is never filled" all 'ended 3' 'on_stderr "no separate file system"' \
    'on_stderr "lab up --etcd 3 --timers stock --disk-limit 512M"'

# Cuts a member off from its peers with a manual packet filter: it responds, but has no leader.
in_m2() { printf 'nft "%s"\n' "$1" | "$muster" lab shell m2 >/dev/null 2>&1; }
summary() { "$muster" status | grep -q "$1"; }
in_m2 'add table inet byhand; add chain inet byhand in { type filter hook input priority 0; };
    add rule inet byhand in tcp dport 2380 drop; add rule inet byhand in tcp sport 2380 drop'
check "a member that follows no leader adds nothing to the quorum" within 20 summary 'degraded, tolerates 0 more'
muster plan etcd-leader-kill
check "no drill is planned on such a lab" all 'ended 3' 'on_stderr "m2 does not follow the leader"' 'on_stderr "muster status"'
muster run etcd-leader-kill
check "no drill is run on such a lab" all 'ended 3' 'on_stderr "m2 does not follow the leader"'
in_m2 'delete table inet byhand'
within 20 summary 'healthy, tolerates 1 more'

# Kills a member from outside while Muster only observes.
observing() { grep -qs '"is":"step-began"' "$MUSTER_STATE_HOME"/runs/observe/*/journal.jsonl; }
(
    within 60 observing
    sleep 2
    pid=$("$muster" lab status -o json | sed -n 's/.*"pid" : \([0-9]*\).*/\1/p' | head -n 1)
    kill -9 "$pid"
) &
muster observe --for 12s
wait $!
check "observe infers a fault that it did not make" all 'ended 0' 'tr -s "\n" " " <"$scratch/out" | grep -q "fault inferred"'
muster status
check "status tells a member that died" all 'ended 1' 'printed "degraded, tolerates 0 more"' 'printed "lab up"'
muster run etcd-leader-kill
check "a drill on a degraded lab is refused" all 'ended 3' 'on_stderr "m1 does not answer"'
muster lab down
check "the lab goes down, and no process of it is left" all 'ended 0' no_lab

for store in etcd postgres; do
    muster observe --throughput --store "$store" -o json
    check "the throughput of $store is measured" all 'ended 0' 'printed "Throughput: at least [1-9].* writes per second"' no_lab
done
muster adr dynamo-quorums --run
check "a record is written from a run of the reference nodes" all 'ended 0' 'grep -q "R = 2, W = 2" "$MUSTER_STATE_HOME"/*/0*.md' no_lab
muster observe --throughput --site home
check "no site is overloaded" all 'ended 64' 'on_stderr "cannot be"'

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
