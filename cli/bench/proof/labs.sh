# Sourced by soak.sh, signals.sh, races.sh and failovers.sh: runs tests in parallel, each worker on its own lab. The sourcing script sets cuts (number
# of tests), labs (number of parallel labs), results (file with one line per test, or empty) and optionally lab_shape (flags of "lab up"). It defines
# take_turn, which runs one test in the directory "$folder" with the state directory "$folder/state", and records its line with result.

. "$here/proof/chance.sh"
. "$here/proof/children.sh"

scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster ${0##*/}.XXXXXX") || exit 1
[ -n "$results" ] || results="$scratch/results"
: >>"$results" || exit 1
results=$(readlink -f -- "$results")
before=$(wc -l <"$results")
workers=''
finish_workers() {
    for worker in $workers; do end_children "$worker"; done
    workers=''
    wait
}
finish() {
    trap '' TERM INT HUP
    finish_workers
    rm -rf "$scratch"
}
trap finish EXIT
trap 'exit 143' TERM
trap 'exit 130' INT
trap 'exit 129' HUP

echo 0 >"$scratch/turn"
# next_turn: sets turn to the number of the next test; fails if all have run.
next_turn() {
    exec 8>"$scratch/turn.lock"
    flock 8
    turn=$(($(cat "$scratch/turn") + 1))
    [ "$turn" -gt "$cuts" ] || echo "$turn" >"$scratch/turn"
    exec 8>&-
    [ "$turn" -le "$cuts" ]
}

# Runs one test after another on one lab.
work() {
    trap '"$muster" lab down >/dev/null 2>&1' EXIT
    trap 'exit 143' TERM
    while [ ! -e "$scratch/up" ]; do sleep 0.2; done
    while next_turn; do take_turn; done
}

# result WORD...: appends the words to the results as one tab-separated line.
result() {
    line=$1
    shift
    for word; do line="$line	$word"; done
    echo "$line" >>"$results"
}

# replace_lab: replaces the lab after a test left something, which would affect the next test. Keeps the evidence next to the results file.
replace_lab() {
    mkdir -p "$results.kept"
    tar -C "$folder" --exclude=disk --exclude='kept-*' --exclude=lab.templates -czf "$results.kept/$turn.tar.gz" . 2>/dev/null
    "$muster" lab down >/dev/null 2>&1
    rm -rf "$folder/state"
    # shellcheck disable=SC2086 # the words are to be split
    "$muster" lab up ${lab_shape:-} >"$folder/up" 2>&1 || { cat "$folder/up" && exit 3; }
}

# Two labs that start at the same time could choose the same default port. This script occupies it, so that each lab takes a free one.
work_on_labs() {
    socat TCP-LISTEN:25431,bind=127.0.0.1,fork /dev/null >/dev/null 2>&1 &
    workers=$!
    number=0
    while [ "$number" -lt "$labs" ]; do
        number=$((number + 1))
        folder="$scratch/lab $number"
        mkdir -p "$folder"
        export MUSTER_STATE_HOME="$folder/state"
        # shellcheck disable=SC2086 # the words are to be split
        "$muster" lab up ${lab_shape:-} >"$scratch/up.log" 2>&1 || { cat "$scratch/up.log" >&2 && exit 3; }
        work &
        workers="$workers $!"
    done
    : >"$scratch/up"
    # shellcheck disable=SC2086 # the numbers are to be split
    wait ${workers#* }
    finish_workers
    tail -n +$((before + 1)) "$results" >"$scratch/these"
}
