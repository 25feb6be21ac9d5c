#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Runs every shipped drill end to end on a real lab: drills.sh TREE [DRILL...], where TREE is a built copy. Prints the failed checks, then
# "launcher: N passed, N failed". Saves each drill's metrics in the directory $MUSTER_KEEP_METRICS, if that is set.
set -u
tree=$1
shift
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster drills.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/a state"
muster="$tree/muster"
trap '"$muster" lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
code=0
unset MUSTER_INSIDE_LAB
: >"$scratch/java"

muster() { run "$muster" "$@"; }
no_lab() { ! [ -e "$MUSTER_STATE_HOME/lab" ] && ! pgrep -f "data-dir=$MUSTER_STATE_HOME" >/dev/null; }
none_attached() { ! grep -qF "$MUSTER_STATE_HOME" /sys/block/loop*/loop/backing_file 2>/dev/null; }
left_all() {
    for file in drill.yaml plan.json command.txt journal.jsonl history.jsonl views.jsonl \
        report.json report.md report.html junit.xml runbook.md adr.md; do
        [ -s "$MUSTER_STATE_HOME/runs/$1/latest/$file" ] || return 1
    done
}

# On a busy machine, pauses of Muster itself can make a check inconclusive: such a drill gets a second try.
drill() {
    name=$1
    if [ -e "$MUSTER_STATE_HOME/runs/$name" ]; then
        muster report "$name" -o json
    else
        muster run "$name" --confirm lab -o json
    fi
    [ "$code" != 2 ] || muster run "$name" --confirm lab -o json
    check "the drill $name holds, and leaves its evidence and nothing else" all 'ended 0' 'left_all "$name"' \
        'same "$(grep -c "\"verdict\" : \"holds\"" "$scratch/out")" "$(grep -c "\"verdict\" :" "$scratch/out")"' \
        'printed "\"unhealed\" : \[ \]"' 'grep -q "workload-removed.*\"left\":0" "$MUSTER_STATE_HOME/runs/$name/latest/journal.jsonl"'
}

muster lab up --postgres 2 --disk-limit 512M
check "the lab comes up, and says how tools of this machine reach it" all 'ended 0' 'printed "muster lab env"'
muster lab up --postgres 2 --disk-limit 512M
check "the lab comes up once" all 'ended 0' 'on_stderr "already up"'
muster status
check "status tells a healthy lab" all 'ended 0' 'printed "healthy, tolerates 1 more"' 'printed "3 of 3 voters agree"'
if [ "$(id -u)" != 0 ]; then
    muster tour
    check "the tour shows three failures" all '[ "$code" -le 2 ]' 'printed "3 of 3: Two PostgreSQL primaries"' 'printed "learned"'
fi
# The drills for K3s and Patroni need a cluster.
[ "$#" -gt 0 ] || set -- "$tree"/drills/catalog/etcd-*.yaml "$tree"/drills/catalog/postgres-*.yaml
for each; do
    each=${each##*/}
    drill "${each%.yaml}"
done
# One user is enough for the exam, which takes a minute.
if [ "$(id -u)" != 0 ]; then
    muster exam --unattended -o json
    check "the reference solution passes every task of the exam" all 'ended 0' 'same "$(grep -c "\"passed\" : true" "$scratch/out")" 4' \
        'on_stderr "psql -c .SELECT pg_promote"'
    muster exam check
    check "an exam is graded again with the same result" all 'ended 0' 'printed "4 of 4 tasks passed"'
    sed -i 's/"passed" : true/"passed" : false/' "$MUSTER_STATE_HOME"/exams/*.json
    muster exam check
    check "a result that was edited by hand is found" all 'ended 1' 'printed "Kill an etcd member: the evidence shows: passed"'
    # With this seed, the process of m2 ends after 15 s.
    again() { for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18 19 20; do ! printed "$1" || return 0; echo; sleep 3; done; }
    (
        within 60 printed 'notice something'
        again 'Which member'
        echo m1 && sleep 1 && echo b && sleep 1 && echo m2 && sleep 1 && echo a
        within 20 printed 'Repair it'
        "$muster" lab up >/dev/null 2>&1
        again 'again: muster practice'
    ) | script -qec "'$muster' practice --seed 59" /dev/null >"$scratch/out" 2>&1
    check "a person finds and repairs a failure, and gets the times" all 'printed "You repaired it"' 'printed "m2: its process ended"' 'printed "1 wrong"'
    # Enter runs the next command of the page.
    (
        within 60 printed 'Enter runs it'
        until printed 'and verified it\|ended the\|recovered the lab\|recovery failed'; do echo && sleep 1; done
    ) | script -qec "'$muster' runbook rehearse postgres-failover" /dev/null >"$scratch/out" 2>&1
    check "a person who follows the page of a failover repairs it" all 'printed "Mitigated after"' 'printed "and verified it"'
    rm -r "$MUSTER_STATE_HOME/runs/exam" "$MUSTER_STATE_HOME/runs/practice"
fi
if [ -n "${MUSTER_KEEP_METRICS:-}" ]; then
    for run in "$MUSTER_STATE_HOME"/runs/*; do cp "$run/latest/metrics.om" "$MUSTER_KEEP_METRICS/${run##*/}.om"; done
fi

muster lab down
check "the lab goes down, and nothing is left of it" all 'ended 0' no_lab 'within 10 none_attached'

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
