#!/bin/sh
# Counts how often the drills on nodes pass Muster's reference nodes, and catch and name the bugs of PlantedBugs.java. With Go, also checks the
# starters. Run it after ./verify, which compiles the test programs. A round of all cases takes about 30 minutes.
#
#   cli/bench/planted-bugs.sh [ROUNDS [CASE...]]      a case is a drill, "ring", a bug below, "starters", or "planted" for both; default: 20 rounds of all
#
# Exits with 1 unless each reference passed every round, and each bug was named in 19 of 20. The output and the folder of each other run stay
# in cli/target/planted-bugs. Each call has its own lab, so that several can run at once.
set -u
rounds=${1:-20}
case $rounds in '' | 0* | *[!0-9]*)
    echo "usage: planted-bugs.sh [ROUNDS [CASE...]]" >&2
    exit 64
    ;;
esac
[ "$#" = 0 ] || shift
tree=$(cd -- "${0%/*}/../.." && pwd) || exit 1
scratch=$(mktemp -d) || exit 1
export MUSTER_STATE_HOME="$scratch/state"
trap '"$tree/muster" lab down >/dev/null 2>&1; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
bugs="'${JAVA_HOME:+$JAVA_HOME/bin/}java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData"
bugs="$bugs -cp '$tree/drills/nodes/target/test-classes:$tree/cli/target/muster.jar' muster.nodes.PlantedBugs"
result=0

# keep FOLDER: saves the output of the last command, and its run if it made one.
keep() {
    rm -rf "$1" && mkdir -p "$1" && cp "$scratch/out" "$1/"
    [ ! -d "$MUSTER_STATE_HOME/runs" ] || cp -r "$MUSTER_STATE_HOME/runs/." "$1/"
}

# count NAME ROUNDS EXIT TEXT WORD...: counts the runs of Muster that end with this exit code, and print this text.
count() {
    name=$1 total=$2 wanted=$3 text=$4 found=0
    shift 4
    for round in $(seq "$total"); do
        "$tree/muster" "$@" -o json >"$scratch/out" 2>&1
        code=$?
        if [ "$code" = "$wanted" ] && grep -q "$text" "$scratch/out"; then
            found=$((found + 1))
        else
            echo "$name, round $round: exit $code" >&2
            grep -m 1 '"sentence"' "$scratch/out" >&2 || tail -n 3 "$scratch/out" >&2
            keep "$tree/cli/target/planted-bugs/$name-$round"
        fi
        rm -rf "$MUSTER_STATE_HOME"/runs/*
    done
    echo "$name: $found of $total"
    [ "$((found + (wanted > 0) * (total / 20)))" -ge "$total" ] || result=1
}

# bug TEXT WORD...: this command names the bug of the current case with this text.
bug() { count "$each" "$rounds" 1 "$@" --program "$bugs $each"; }

lab_up() { "$tree/muster" lab up --etcd 0 --nodes 5 >"$scratch/out" 2>&1 || { cat "$scratch/out" >&2 && exit 1; }; }

# in_own_lab COMMAND...: runs a case whose drill needs another number of nodes.
in_own_lab() {
    "$tree/muster" lab down >/dev/null 2>&1
    "$@"
    lab_up
}

# starter NAME TEXT WORD...: the starter is formatted, passes go vet, builds, and fails its drill with this text.
starter() {
    folder=$scratch/$1 starter=$1 text=$2
    shift 2
    "$tree/muster" node new "$starter" "$folder" >/dev/null 2>&1
    (cd "$folder" && [ -z "$(gofmt -l .)" ] && go vet . && go build -o node .) || result=1
    count "starter $starter" 1 1 "$text" "$@" --program "$folder/node"
}

starters() {
    if command -v go >/dev/null; then
        starter election 'sent each other no message' run node-election
        starter ring 'hash mod N' node ring
        starter clock 'does not grow' run node-clock
        starter kv 'do not act as one copy' run node-kv
    else
        echo "the starters were not checked: Go is not installed"
    fi
}

planted='votes-twice forgets-vote forgets-at-restart no-majority elects-once isolated-reads never-resends mod-n ignores-clocks
    stale-counter no-cas right-counter fades gives-up dies floods echoes-first counts-in-memory tells-all-twice own-offsets own-registers
    local-reads one-node starters'
[ "$#" -gt 0 ] || set -- "$tree"/drills/catalog/node-*.yaml "$tree"/drills/catalog/dynamo-*.yaml ring planted
# shellcheck disable=SC2046 # the cases are words
case " $* " in *' planted '*) set -- $(for each; do if [ "$each" = planted ]; then echo "$planted"; else basename "$each"; fi; done) ;; esac
lab_up
for each; do
    each=$(basename "$each" .yaml)
    case $each in
        votes-twice) bug 'voted twice' run node-election ;;
        forgets-vote) bug 'forgot its vote' run node-election-restart ;;
        forgets-at-restart) bug 'forgot its term and its vote' run node-election-restart ;;
        no-majority) bug 'without a majority' run node-election ;;
        elects-once) bug 'elected no new leader' run node-election ;;
        isolated-reads) bug 'serves reads while it is cut off' run node-kv ;;
        never-resends) bug 'does not resend' run node-broadcast ;;
        mod-n) bug 'hash mod N' node ring ;;
        ignores-clocks) bug 'the clocks that it receives' run node-clock ;;
        stale-counter) bug 'an old value of the key' run node-counter ;;
        no-cas) bug 'overwrote each other' run node-counter ;;
        fades) bug 'did not recover' run node-kv ;;
        gives-up) bug 'nobody stood again' run node-election ;;
        dies) bug 'no handler for topology' run node-broadcast ;;
        echoes-first) bug 'the text of another request' run node-echo ;;
        counts-in-memory) bug 'again after its restart' run node-unique-ids ;;
        own-offsets) bug 'Give out each offset once' run node-kafka ;;
        own-registers) bug 'lost-update' run node-txn --consistency snapshot-isolation ;;
        local-reads) bug 'G-single-realtime' run node-txn --set kind=txn-list-append ;;
        one-node) in_own_lab count "$each" "$rounds" 0 holds run node-txn --nodes 1 ;;
        tells-all-twice) in_own_lab bug 'send too much' run node-broadcast-cost ;;
        node-broadcast-cost) in_own_lab count "$each" "$rounds" 0 holds run "$each" ;;
        # A flood leaves no evidence for a verdict, so the run is undecided.
        floods) count "$each" "$rounds" 2 'flood each other' run node-election --program "$bugs $each" ;;
        right-counter) count "$each" "$rounds" 0 holds run node-counter --program "$bugs $each" ;;
        starters) starters ;;
        ring) count ring "$rounds" 0 holds node ring ;;
        *) count "$each" "$rounds" 0 holds run "$each" ;;
    esac
done
exit "$result"
