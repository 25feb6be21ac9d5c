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
. "$here/verdicts.sh"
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

# On a busy machine, pauses of Muster itself can make a check inconclusive: such a drill gets a second try, which verify lists at its end.
drill() {
    name=$1
    if [ -e "$MUSTER_STATE_HOME/runs/$name" ]; then
        muster report "$name" -o json
    else
        muster run "$name" --confirm lab -o json
    fi
    if ended 2; then
        check "the undecided run of $name loses nothing, has its effect, and is recovered" ran_soundly "$name"
        echo "repeated: $name, whose first run was undecided"
        muster run "$name" --confirm lab -o json
    fi
    check "the drill $name holds, and leaves its evidence and nothing else" all 'ended 0' 'left_all "$name"' \
        'same "$(grep -c "\"verdict\" : \"holds\"" "$scratch/out")" "$(grep -c "\"verdict\" :" "$scratch/out")"' \
        'printed "\"unhealed\" : \[ \]"' 'grep -q "workload-removed.*\"left\":0" "$MUSTER_STATE_HOME/runs/$name/latest/journal.jsonl"'
    muster share "$name" --out "$scratch/shared.html" --overwrite
    check "the run of $name can be shared" ended 0
}

# asked TIMES PROMPT: exit 0 if the terminal has shown the prompt that often.
asked() { [ "$(grep -c -e "$2" "$scratch/out")" -ge "$1" ]; }

# answer TIMES PROMPT TEXT: types the text once the prompt has appeared that often.
answer() { within 60 asked "$1" "$2" && echo "$3"; }

# press_enter PROMPT END: presses Enter once for each prompt until END appears, for at most five minutes.
press_enter() {
    pressed=0 give_up=$(($(date +%s) + 300))
    until printed "$2" || [ "$(date +%s)" -gt "$give_up" ]; do
        if asked $((pressed + 1)) "$1"; then echo && pressed=$((pressed + 1)); fi
        sleep 0.5
    done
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
    for name in etcd-leader-kill etcd-quorum-loss postgres-split-brain; do
        check "$name of the tour loses nothing, has its effect, and is recovered" sound "$MUSTER_STATE_HOME/runs/$name/latest/report.json"
    done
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
    : >"$scratch/out"
    (
        press_enter 'notice something: ' 'Which member'
        answer 1 'Which member' m1
        answer 1 'What happened' b
        answer 2 'Which member' m2
        answer 2 'What happened' a
        within 60 printed 'Repair it'
        "$muster" lab up >"$scratch/lab up" 2>&1
        echo 'sh "$SERVER_SCRIPT" start m2' | setsid -w "$muster" lab shell m2 >/dev/null 2>&1
        press_enter 'and press Enter: \|check again: ' 'again: muster practice'
    ) | script -qec "'$muster' practice --seed 59" /dev/null >"$scratch/out" 2>&1
    check "a person finds and repairs a failure, and gets the times" all 'printed "You repaired it"' 'printed "m2: its process ended"' 'printed "1 wrong"' \
        'printed "muster runbook etcd-.* --site lab"'
    check "lab up leaves the repair to the person" grep -q 'm2 .*NOT RUNNING' "$scratch/lab up"
    # Enter runs the next command of the page.
    : >"$scratch/out"
    press_enter 'Enter runs it' 'and verified it\|ended the\|recovered the lab\|recovery failed' |
        script -qec "'$muster' runbook rehearse postgres-failover" /dev/null >"$scratch/out" 2>&1
    grep -a -B 4 '^STOP\|Not mitigated\|exit code [1-9]' "$scratch/out"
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
