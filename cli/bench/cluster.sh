#!/bin/sh
# Tests recovery on a K3s cluster if something fails during a drill: Muster is killed at every step, a node reboots, the SSH connection to a node
# is lost, or two operators start a drill at once. Injects faults into a real cluster: use one that serves no other purpose.
#
#   cluster.sh --kubeconfig FILE --context NAME --ssh CONFIG [--cuts N] [--first N] [--only PART] [--results FILE]
#
#   --cuts N         how many times to kill Muster; default 22: each of 11 steps with two faults
#   --first N        number of the first of these 22
#   --only PART      cuts, reboot, way or race
#   --results FILE   appends one line per test to FILE
#
# Checks the nodes by SSH and systemd, without Muster. Exits with 1 if a fault was left.
set -u
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too
here=$(cd -- "${0%/*}" && pwd) || exit 1
. "$here/proof/site.sh"
cuts=22 first=1 only='' results=/dev/null
read_flags "cuts first only results" "$@"
. "$here/proof/node-k3s.sh"
begin_site cluster
"$muster" site allow drilled >/dev/null || exit 3

# write_drill FAULT TARGET LENGTH: writes a drill with one fault.
write_drill() {
    cat >"$folder/cut.yaml" <<END
title: A server is harmed, and Muster with it
believes: The node heals by itself.
teaches: [healing]
store: etcd
workload: {clients: 9, rate: 50/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 1s
  - inject: {fault: $1, target: $2, for: $3}
expect:
  - lost-writes: 0
runbook: {symptom: none, first: none, decide: none, verify: none}
END
}

begin() {
    rm -rf "$MUSTER_STATE_HOME/runs"
    "$muster" run "$folder/cut.yaml" --site drilled --confirm drilled >"$folder/out" 2>&1 </dev/null &
    java=$!
}

# report_result WHAT OUTCOME DETAIL: prints a result and appends it to the results file.
report_result() {
    printf '%s\t%s\t%s\n' "$1" "$2" "$3" >>"$results"
    echo "$1: $2${3:+ ($3)}"
    case $2 in healed | reported | nothing | refused) ;; *) failed=1 ;; esac
}
failed=0

# reported_and_healed: checks that the next run is refused because of the faults in the ledger, and that muster heal recovers them.
reported_and_healed() {
    if [ -z "$(open_in_ledger)" ]; then
        outcome=nothing
        [ -z "$(open_on_nodes)" ] || outcome=unreported
        "$muster" heal >"$folder/heal" 2>&1 || { outcome=left && detail=$(tr '\n' ' ' <"$folder/heal"); }
        return
    fi
    "$muster" run "$folder/cut.yaml" --site drilled >"$folder/next" 2>&1 </dev/null
    code=$?
    if [ "$code" != 4 ] || ! grep -q 'left open faults' "$folder/next"; then
        outcome=unreported detail="the next start ended with $code"
        return
    fi
    "$muster" heal >"$folder/heal" 2>&1 || { outcome=left && detail=$(tr '\n' ' ' <"$folder/heal") && return; }
    outcome=reported
}

settle() {
    healthy_within 60 && return 0
    outcome=left detail=$wrong
    "$muster" heal >/dev/null 2>&1
    return 1
}

cut_once() {
    write_drill "$1" leader 1s
    begin
    if ! await_event "$2"; then
        wait "$java" 2>/dev/null
        outcome=uncut detail="ended with $? before: $(grep '^muster: ' "$folder/out" | head -n 1)"
        return
    fi
    kill -KILL "$java"
    wait "$java" 2>/dev/null
    detail=''
    if [ "$3" = deadline ]; then
        if ! healthy_within 75; then
            outcome=left detail=$wrong
            return
        fi
        reported_and_healed
        [ "$outcome" != reported ] || outcome=healed
    else
        # A command that was running on the node when Muster was killed still completes.
        sleep 1
        reported_and_healed
    fi
    settle || :
}

cuts_part() {
    steps='lock-taken fault-intended fault-armed fault-injected fault-bit fault-healing fault-healed node-clean fault-disarmed fault-struck lock-released'
    turn=$((first - 1))
    while [ "$turn" -lt $((first - 1 + cuts)) ]; do
        # shellcheck disable=SC2086 # the words are to be split
        set -- $steps
        shift $((turn / 2 % 11))
        step=$1
        fault='kill'
        [ $((turn % 2)) = 0 ] || fault='{isolate: {from: both}}'
        mode=next
        [ $((turn % 5)) != 3 ] || mode=deadline
        turn=$((turn + 1))
        cut_once "$fault" "$step" "$mode"
        report_result "$turn: killed after $step, $(echo "$fault" | tr -d '{}:'), $mode" "$outcome" "$detail"
    done
}

# Reboots the node during a fault, with Muster killed: the service that runs at boot must recover the node at once.
reboot_part() {
    for fault in kill '{isolate: {from: peers}}' pause; do
        write_drill "$fault" follower 30s
        begin
        await_event fault-bit || { report_result "reboot in the middle of $fault" left "the drill ended: $(tail -n 3 "$folder/out" | tr '\n' ' ')" && continue; }
        hit=$(sed -n 's/.*"is":"fault-intended".*"node":"\([^"]*\)".*/\1/p' "$(journal)" | head -n 1)
        kill -KILL "$java"
        wait "$java" 2>/dev/null
        on_node "$hit" 'systemctl reboot' >/dev/null 2>&1
        sleep 10
        outcome=healed detail=''
        healthy_within 120 || { outcome=left && detail=$wrong; }
        [ "$outcome" = left ] || reported_and_healed
        [ "$outcome" != reported ] || outcome=healed
        report_result "reboot of $hit in the middle of $(echo "$fault" | tr -d '{}:')" "$outcome" "$detail"
    done
}

# Cuts SSH between Muster and the node with the fault: the node must recover at its deadline, and Muster must report what it could not verify.
way_part() {
    write_drill kill follower 3s
    begin
    await_event fault-bit || { report_result 'way cut' left "the drill ended: $(tail -n 3 "$folder/out" | tr '\n' ' ')" && return; }
    hit=$(sed -n 's/.*"is":"fault-intended".*"node":"\([^"]*\)".*/\1/p' "$(journal)" | head -n 1)
    # Drops all SSH traffic to the node for 100 s, open connections included. Then the node removes the filter.
    on_node "$hit" "systemd-run --quiet --unit=way-cut sh -c 'nft \"add table inet way_cut; add chain inet way_cut in { type filter hook input priority -20 ; }; add rule inet way_cut in tcp dport 22 drop\"; sleep 100; nft delete table inet way_cut'"
    wait "$java"
    code=$?
    outcome=reported detail="the drill ended with $code"
    [ "$code" = 4 ] || { outcome=unreported && detail="the drill ended with $code although its node could not be asked"; }
    sleep 60
    healthy_within 120 || { outcome=left && detail=$wrong; }
    "$muster" heal >"$folder/heal" 2>&1 || { outcome=left && detail=$(tr '\n' ' ' <"$folder/heal"); }
    report_result "ssh to $hit cut in the middle of kill" "$outcome" "$detail"
}

# Two operators with separate state directories start a drill at once: only the lock on the nodes can prevent a conflict.
race_part() {
    for round in 1 2 3; do
        write_drill kill leader 2s
        cp -r "$folder/state/sites" "$folder/sites" 2>/dev/null
        mkdir -p "$folder/other" && cp -r "$folder/state/sites" "$folder/other/"
        begin
        one=$java
        MUSTER_STATE_HOME="$folder/other" "$muster" run "$folder/cut.yaml" --site drilled >"$folder/out2" 2>&1 </dev/null
        second=$?
        wait "$one"
        first=$?
        outcome=left detail="ended with $first and $second"
        case "$first $second" in
            [012]' 3' | '3 '[012])
                cat "$folder/out" "$folder/out2" | tr -s '\n ' ' ' | grep -q 'another drill runs here\|another drill is running\|still open here' && outcome=refused
                ;;
            '3 3') outcome=refused ;;
        esac
        settle || :
        report_result "two operators at once, round $round" "$outcome" "$detail"
    done
}

case $only in
    '') cuts_part && reboot_part && way_part && race_part ;;
    cuts) cuts_part ;;
    reboot) reboot_part ;;
    way) way_part ;;
    race) race_part ;;
    *) echo "cluster.sh: no such part: $only" >&2 && exit 64 ;;
esac
exit "$failed"
