#!/bin/sh
# Tests recovery of PostgreSQL in pods when Muster is killed (SIGKILL) at every step of a failover drill. Injects faults into a real cluster.
#
#   pods.sh --kubeconfig FILE --context NAME --ssh CONFIG [--cuts N] [--first N] [--lock FILE] [--results FILE]
#
#   --cuts N         how many times to kill Muster; default 13: once at each step
#   --first N        number of the first step
#   --lock FILE      locks FILE (flock) during each test, for a cluster that others use too
#   --results FILE   appends one line per test to FILE
#
# Checks the pods and nodes with the servers' own script and systemd, without Muster. Exits with 1 if a fault was left, or if an acknowledged write
# is neither on the primary nor in a copy that was kept.
set -u
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too
here=$(cd -- "${0%/*}" && pwd) || exit 1
. "$here/proof/site.sh"
cuts=13 first=1 lock=/dev/null results=/dev/null
read_flags "cuts first lock results" "$@"
. "$here/proof/node-k3s.sh"
. "$here/proof/pod-servers.sh"
begin_site pods
"$muster" site allow drilled >/dev/null || exit 3
cat >"$folder/cut.yaml" <<'END'
title: The primary dies, and Muster with it
believes: The node heals by itself, and never makes a second primary.
teaches: [healing]
store: postgres
workload: {clients: 4, rate: 40/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 1s
  - inject:
      fault: kill
      target: primary
      for: 12s
      steps:
        - action: {do: promote, target: standby, within: 10s}
expect:
  - losses-salvaged
runbook: {symptom: none, first: none, decide: none, verify: none}
END

# Runs one test: kills Muster after STEP; then the next Muster recovers the node, or the node does at its deadline.
turn() {
    step=$1 mode=$2
    rm -rf "$MUSTER_STATE_HOME/runs"
    "$muster" run "$folder/cut.yaml" --site drilled --confirm drilled >"$folder/out" 2>&1 </dev/null &
    java=$!
    if ! await_event "$step"; then
        wait "$java" 2>/dev/null
        report_result uncut "ended with $? before: $(grep '^muster: ' "$folder/out" | head -n 1)"
        return
    fi
    kill -KILL "$java"
    wait "$java" 2>/dev/null
    # A command that was running on the node when Muster was killed still completes.
    sleep 1
    if [ "$mode" = deadline ]; then
        pods_healthy_within 100 || { report_result left "$wrong" && return; }
    fi
    acknowledged "${file%/*}" >"$folder/acknowledged"
    if [ "$mode" = next ] && [ -n "$(open_in_ledger)" ]; then
        # Looks for the rows before muster heal deletes the run's test data.
        "$muster" heal --dry-run >"$folder/heal" 2>&1
        [ $? = 4 ] || { report_result unreported "$(tr '\n' ' ' <"$folder/heal")" && return; }
    fi
    : >"$folder/missing"
    finding='all there'
    if grep -q '"is":"workload-removed"' "$file"; then
        finding='read back and cleared away before'
    else
        missing_of "$folder/acknowledged" "${file%/*}" >"$folder/missing"
        stopped=$(cat "$folder/stopped")
        newest=$(sort -n "$folder/standing" | tail -n 1)
    fi
    "$muster" heal >"$folder/heal" 2>&1 || { report_result left "$(tr '\n' ' ' <"$folder/heal")" && return; }
    pods_healthy_within 60 || { report_result left "$wrong" && return; }
    [ -z "$(open_on_nodes)" ] || { report_result left "$(open_on_nodes | tr '\n' ' ')" && return; }
    if [ "$mode" = next ] && [ -s "$folder/missing" ] && [ -n "$stopped" ] && [ -n "$newest" ]; then
        mv "$folder/missing" "$folder/unseen"
        if grep -q '"is":"act-began"' "$file"; then
            # The recovery has kept the old primary's data in a copy.
            missing_of "$folder/unseen" "${file%/*}" >"$folder/missing"
        else
            # The primary was stopped, and its standby lacks at most the newest writes: those of the last second, which is the load's deadline.
            finding="$(wc -l <"$folder/unseen") of them on the stopped primary alone"
            awk -v newest="$newest" '$1 <= newest - 40' "$folder/unseen" >"$folder/missing"
        fi
    fi
    if [ -s "$folder/missing" ]; then
        report_result lost "$(head -n 20 "$folder/missing" | tr '\n' ' ')"
    else
        report_result healed "$(wc -l <"$folder/acknowledged") acknowledged writes, $finding"
    fi
}

report_result() {
    line="killed after $step, $mode: $1${2:+ ($2)}"
    echo "$line" | tee -a "$results"
    [ "$1" = healed ] || failed=1
}

failed=0
steps='lock-taken fault-intended fault-armed fault-injected fault-bit act-began act-done fault-healing fault-healed node-clean fault-disarmed fault-struck lock-released'
number=0
for step in $steps; do
    number=$((number + 1))
    if [ "$number" -lt "$first" ] || [ "$number" -ge $((first + cuts)) ]; then continue; fi
    mode=next
    [ $((number % 3)) != 0 ] || mode=deadline
    exec 9>>"$lock"
    flock 9
    turn "$step" "$mode"
    exec 9>&-
done
exit "$failed"
