#!/bin/sh
# Tests the recovery from etcd quorum loss, and the return to a snapshot, on a K3s cluster with three servers. Except in the drills, it DELETES two
# of the three databases: use a cluster that serves no other purpose.
#
#   recoveries.sh --kubeconfig FILE --context NAME --ssh CONFIG [--only PART]
#
#   --only PART   permanent: two servers lose their disks, and Muster recovers the cluster, which it does not know as a site. Muster is killed once
#                 cuts: the same, with Muster killed in the middle of every step
#                 snapshot: saves a snapshot, writes more data, and restores the snapshot
#                 refusals: requests that Muster must refuse, each with the real cause
#                 lost: gives up two servers that cannot be reached any more
#                 drills: runs k3s-quorum-loss-permanent with Muster killed before, at and after the point from which old data is never restored;
#                 drills-before, drills-at and drills-after run one of these
#
# Checks for ConfigMaps that were written before, and asks the servers themselves. Exits with 1 if a check fails.
set -u
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too
here=$(cd -- "${0%/*}" && pwd) || exit 1
. "$here/proof/site.sh"
only=''
read_flags "only" "$@"
db=/var/lib/rancher/k3s/server/db
begin_site recover
first=${nodes%%
*}

on_node() { ssh -F "$ssh" -n "$@"; }
fail() { echo "$*" && exit 1; }
recover() { "$muster" recover etcd --site drilled "$@"; }
servers=$(printf '%s\n' "$nodes" | sort | paste -s -d , -)
# Knows neither a site nor a kubeconfig.
recover_servers() { MUSTER_STATE_HOME="$folder/fresh" "$muster" recover etcd --servers "$servers" --ssh "$ssh" "$@"; }
written() { on_node "$first" "k3s kubectl get configmap $1 -o name" 2>/dev/null | grep -q "configmap/$1"; }
write() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        on_node "$first" "k3s kubectl delete configmap $1 --ignore-not-found >/dev/null && k3s kubectl create configmap $1" >/dev/null 2>&1 && return 0
        sleep 3
    done
    fail "the ConfigMap $1 cannot be written"
}

lose_servers() {
    for node in $nodes; do
        [ "$node" = "$first" ] || on_node "$node" "systemctl kill -s KILL k3s 2>/dev/null; systemctl stop k3s; rm -rf $db/etcd" || exit 1
    done
}

# whole: checks that all servers vote and that the ConfigMap written before exists.
whole() {
    "$muster" status --site drilled >"$folder/status" 2>&1
    grep -q 'healthy, tolerates 1 more' "$folder/status" || { sleep 20 && "$muster" status --site drilled >"$folder/status" 2>&1; }
    grep -q 'healthy, tolerates 1 more' "$folder/status" || { cat "$folder/status" && fail "the cluster is still incomplete"; }
    written "$1" || fail "the ConfigMap $1 is gone"
    for node in $nodes; do
        left=$(on_node "$node" 'ls /var/lib/muster/recovery* /run/systemd/system/k3s.service.d/muster* 2>/dev/null')
        [ -z "$left" ] || fail "$node still has $left"
    done
}

permanent_part() {
    write kept-permanent
    recover_servers --confirm "$servers" >"$folder/out" 2>&1 </dev/null
    code=$?
    if [ "$code" != 3 ] || ! grep -q 'has a majority' "$folder/out"; then
        cat "$folder/out"
        fail "a cluster with a majority was not refused ($code)"
    fi
    write kept-permanent
    lose_servers
    # Without a quorum, K3s restarts, and its etcd no longer answers clients.
    on_node "$first" 'systemctl kill -s KILL k3s' 2>/dev/null
    MUSTER_STATE_HOME="$folder/fresh" "$muster" recover etcd --servers "$servers" --ssh "$ssh" --confirm "$servers" >"$folder/out" 2>&1 </dev/null &
    java=$!
    until grep -q '^  copy  ' "$folder/out"; do
        kill -0 "$java" 2>/dev/null || { cat "$folder/out" && fail "the recovery ended before it was cut"; }
        sleep 0.1
    done
    kill -KILL "$java"
    wait "$java" 2>/dev/null
    MUSTER_STATE_HOME="$folder/fresh" "$muster" recover etcd >"$folder/out" 2>&1 </dev/null
    code=$?
    if [ "$code" != 4 ] || ! grep -q -e "next: muster recover etcd --servers $servers --ssh" "$folder/out"; then
        cat "$folder/out"
        fail "the interrupted recovery was not named ($code)"
    fi
    recover_servers >"$folder/out" 2>&1 </dev/null
    code=$?
    tail -n 8 "$folder/out"
    [ "$code" = 0 ] || { cat "$folder/out" && fail "the recovery ended with $code"; }
    whole kept-permanent
    echo "permanent: two of three disks lost, and back without a site"
}

cuts_part() {
    write kept-cuts
    lose_servers
    cuts=0
    while :; do
        : >"$folder/out"
        "$muster" recover etcd --site drilled --confirm drilled >"$folder/out" 2>&1 </dev/null &
        java=$!
        before=$(cat "$MUSTER_STATE_HOME"/recoveries/*/journal.jsonl 2>/dev/null | grep -c '"is":"done"')
        # Kills Muster in the middle of the first step that is not done: after the step was announced, and before it was recorded as done.
        while kill -0 "$java" 2>/dev/null; do
            [ "$(grep -c '^  [a-z]*  [^ ]*: ' "$folder/out")" = 0 ] || break
            sleep 0.05
        done
        sleep 0.4
        kill -KILL "$java" 2>/dev/null && cuts=$((cuts + 1))
        wait "$java" 2>/dev/null
        code=$?
        [ "$code" != 0 ] || break
        [ "$code" = 137 ] || { cat "$folder/out" && fail "after $cuts kills it ended with $code"; }
        # The second run may complete this one step: a step that is interrupted each time would never be done.
        "$muster" recover etcd --site drilled --confirm drilled >"$folder/out" 2>&1 </dev/null &
        java=$!
        while kill -0 "$java" 2>/dev/null; do
            now=$(cat "$MUSTER_STATE_HOME"/recoveries/*/journal.jsonl 2>/dev/null | grep -c '"is":"done"')
            [ "$now" -le "$before" ] || break
            sleep 0.05
        done
        kill -KILL "$java" 2>/dev/null && cuts=$((cuts + 1))
        wait "$java" 2>/dev/null
        code=$?
        [ "$code" != 0 ] || break
        [ "$code" = 137 ] || { cat "$folder/out" && fail "after $cuts kills it ended with $code"; }
    done
    tail -n 8 "$folder/out"
    whole kept-cuts
    echo "cuts: killed $cuts times, and back"
}

snapshot_part() {
    write kept-snapshot
    on_node "$first" "k3s etcd-snapshot save --name rehearsal" >/dev/null 2>&1 || fail "no snapshot can be saved"
    file=$(on_node "$first" "ls -t $db/snapshots/rehearsal* | head -n 1")
    write thrown-away
    # A failed reset leaves this flag, which a restore ignores.
    on_node "$first" "touch $db/reset-flag"
    recover --snapshot "$file" --survivor "$first" --confirm drilled >"$folder/out" 2>&1 </dev/null
    code=$?
    sed -n '/servers vote/,$p' "$folder/out"
    [ "$code" = 0 ] || { cat "$folder/out" && fail "the recovery ended with $code"; }
    grep -rq 'thrown-away' "$folder/out" "$MUSTER_STATE_HOME"/recoveries/*/lost-keys || fail "the key that was thrown away is not named"
    whole kept-snapshot
    ! written thrown-away || fail "what was written after the snapshot is still there"
    echo "snapshot: back to it, and every key named that was thrown away"
}

# The first server has the flag that a failed reset leaves. K3s then refuses a reset, and a start does not remove the flag without a quorum.
refusals_part() {
    write kept-flag
    lose_servers
    on_node "$first" "touch $db/reset-flag"
    ends_with 3 reset-flag recover etcd --site drilled --confirm drilled
    cat "$folder/out"
    sed -n "s/.*ssh $first sudo //p" "$folder/out" >"$folder/advice"
    while read -r advised; do on_node "$first" "$advised" || fail "the advice fails: $advised"; done <"$folder/advice"
    ends_with 0 '3 of 3 servers vote' recover etcd --site drilled --confirm drilled
    whole kept-flag
    "$muster" site allow drilled >/dev/null || exit 3
    on_node "$first" "k3s etcd-snapshot save --name rehearsal" >/dev/null 2>&1 || fail "no snapshot can be saved"
    "$muster" run k3s-quorum-loss-permanent --site drilled --confirm nobody >"$folder/out" 2>&1 </dev/null
    code=$?
    [ "$code" = 64 ] || { cat "$folder/out" && fail "a drill that takes the quorum ran without the site's name ($code)"; }
    echo "refusals: a second reset until the advice is followed, and a drill without the site's name"
}

# Two servers are unreachable and have data with which they could still vote. Muster gives them up, and they must never run with that data again.
lost_part() {
    write kept-lost
    others=$(printf '%s\n' "$nodes" | grep -vx "$first")
    words=$(printf '%s' "$others" | tr '\n' ' ')
    { printf 'Host %s\n  ProxyCommand false\n' "$words" && cat "$ssh"; } >"$folder/half"
    "$muster" site add half --kubeconfig "$kubeconfig" --context "$context" --ssh "$folder/half" >"$folder/out" 2>&1 || { cat "$folder/out" && exit 3; }
    for node in $others; do on_node "$node" 'systemctl stop --no-block k3s; systemctl kill -s KILL k3s 2>/dev/null; systemctl stop k3s'; done
    "$muster" recover etcd --site half --confirm half >"$folder/out" 2>&1 </dev/null
    code=$?
    if [ "$code" != 3 ] || ! grep -q -e '--lost ' "$folder/out"; then
        cat "$folder/out"
        for node in $others; do on_node "$node" 'systemctl start k3s'; done
        fail "a server that cannot be asked was not named ($code)"
    fi
    flags=$(for node in $others; do printf -- '--lost %s ' "$node"; done)
    # shellcheck disable=SC2086 # words
    "$muster" recover etcd --site half $flags --survivor "$first" --confirm half >"$folder/out" 2>&1 </dev/null
    code=$?
    grep 'given up' "$folder/out"
    tail -n 6 "$folder/out"
    if [ "$code" != 0 ] || ! grep -q '^1 of 1 servers vote' "$folder/out"; then
        cat "$folder/out"
        for node in $others; do on_node "$node" 'systemctl start k3s'; done
        fail "the recovery without the others ended with $code"
    fi
    for node in $others; do
        on_node "$node" "rm -rf $db/etcd && systemctl start k3s" || exit 1
        sleep 20
    done
    whole kept-lost
    echo "lost: two servers given up, and in their places two new ones"
}

# Prints the journal of the current or last drill.
drill_journal() { cat "$MUSTER_STATE_HOME"/runs/recover-cut/2*/journal.jsonl 2>/dev/null; }

# cut_at WHAT PATTERN: runs the drill, and kills Muster as soon as the journal contains the pattern.
cut_at() {
    rm -rf "$MUSTER_STATE_HOME/runs/recover-cut"
    "$muster" run "$folder/recover-cut.yaml" --site drilled --confirm drilled >"$folder/out" 2>&1 </dev/null &
    java=$!
    until drill_journal | grep -q "$2"; do
        kill -0 "$java" 2>/dev/null || { cat "$folder/out" && fail "$1: the drill ended before it was cut"; }
        sleep 0.05
    done
    kill -KILL "$java"
    wait "$java" 2>/dev/null
    # A command that was running on a node still completes.
    sleep 3
}

no_old_data() {
    for node in $nodes; do
        left=$(on_node "$node" "ls -d $db/muster-away/etcd /var/lib/muster/guard/harms/* 2>/dev/null")
        [ -z "$left" ] || fail "$node still has $left"
    done
}

# ends_with CODE WORDS COMMAND...: runs muster with this command, and checks its exit code and output.
ends_with() {
    wanted=$1 response=$2
    shift 2
    "$muster" "$@" >"$folder/out" 2>&1 </dev/null
    code=$?
    if [ "$code" != "$wanted" ] || ! grep -q -e "$response" "$folder/out"; then
        cat "$folder/out"
        fail "$1 ended with $code, not with $wanted and \"$response\""
    fi
}

# The killed drill's test data can only be deleted once etcd serves requests again.
healed() {
    for _ in 1 2 3 4; do
        "$muster" heal >"$folder/out" 2>&1 </dev/null && return 0
        sleep 10
    done
    cat "$folder/out"
    fail "muster heal does not come to its end"
}

drills_prepared() {
    "$muster" site allow drilled >/dev/null || exit 3
    on_node "$first" "k3s etcd-snapshot save --name rehearsal" >/dev/null 2>&1 || fail "no snapshot can be saved"
    sed 's/for: 3m/for: 130s/; s/within: 140s/within: 95s/; s/steady: 5s/steady: 1s/' "$here/../../drills/catalog/k3s-quorum-loss-permanent.yaml" >"$folder/recover-cut.yaml"
    write kept-drills
}

drills_before_part() {
    # Before any server is reserved for the recovery: the nodes' automatic recovery or muster heal restores the data.
    cut_at before '"is":"fault-bit","injection":2'
    ends_with 4 'muster heal' run "$folder/recover-cut.yaml" --site drilled --confirm drilled
    healed
    no_old_data
    whole kept-drills
    echo "drills: killed before the border: the data was put back"
}

drills_at_part() {
    # One server is being reserved, the others not yet: the others restore their data, and the recovery is cancelled.
    cut_at at '"is":"step-began","step":"2.2.1"'
    ends_with 4 'muster recover etcd --site drilled' heal
    sleep 30
    ends_with 0 'no server was reset' recover etcd --site drilled
    cat "$folder/out"
    healed
    no_old_data
    whole kept-drills
    echo "drills: killed at the border: in order again"
}

drills_after_part() {
    # After the reset: the old data is never restored, and the recovery continues.
    cut_at after '"is":"step-began","step":"2.2.5"'
    ends_with 4 'muster heal' recover etcd --site drilled
    ends_with 4 'muster recover etcd --site drilled' heal
    ends_with 4 'muster recover etcd --site drilled' run "$folder/recover-cut.yaml" --site drilled --confirm drilled
    ends_with 0 '3 of 3 servers vote' recover etcd --site drilled
    healed
    no_old_data
    whole kept-drills
    echo "drills: killed behind the border: gone on with, and whole"
}

case $only in
    '') permanent_part && cuts_part && snapshot_part && refusals_part && lost_part && drills_prepared && drills_before_part && drills_at_part && drills_after_part ;;
    permanent) permanent_part ;;
    cuts) cuts_part ;;
    snapshot) snapshot_part ;;
    refusals) refusals_part ;;
    lost) lost_part ;;
    drills) drills_prepared && drills_before_part && drills_at_part && drills_after_part ;;
    drills-before) drills_prepared && drills_before_part ;;
    drills-at) drills_prepared && drills_at_part ;;
    drills-after) drills_prepared && drills_after_part ;;
    *) echo "recoveries.sh: no such part: $only" >&2 && exit 64 ;;
esac
