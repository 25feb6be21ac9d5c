# Sourced by soak.sh: runs one test. Sets step (the last drill step in the journal when Muster was killed), outcome and detail.

journal() {
    for each in "$MUSTER_STATE_HOME/runs/cut-$fault"/2*/journal.jsonl; do
        [ -e "$each" ] && echo "$each" && return 0
    done
    return 1
}

# kill_at_step: waits for the event, then kills Muster. The launcher executes Java, so its process id is Java's.
kill_at_step() {
    if [ "$aim" = start ]; then
        milliseconds "$delay"
        kill -KILL "$java"
        return
    fi
    until file=$(journal); do
        kill -0 "$java" 2>/dev/null || return 1
        sleep 0.03
    done
    tail --pid="$java" -s 0.1 -n +1 -f "$file" 2>/dev/null | {
        while read -r line; do
            case $line in *'"is":"'"$aim"'"'*) times=$((times - 1)) ;; esac
            [ "$times" = 0 ] || continue
            [ "$delay" = 0 ] || milliseconds "$delay"
            kill -KILL "$java"
            exit
        done
        exit 1
    }
}

last_step() {
    file=$(journal) || { echo start && return; }
    seen=$(sed -n 's/.*"event":{"is":"\([a-z-]*\)".*,"crc":"[0-9a-f]\{8\}"}$/\1/p' "$file" |
        grep -x 'began\|lock-taken\|fault-[a-z]*\|act-[a-z]*\|node-clean\|lock-released' | tail -n 1)
    echo "${seen:-start}"
}

cut_once() {
    # Also deletes the copies that were kept of rewound data: each is a full copy.
    rm -rf "$MUSTER_STATE_HOME/runs" "$folder/state/lab"/p*/kept-*
    detail=''
    "$muster" run "$folder/cut-$fault.yaml" --confirm lab >"$folder/out" 2>&1 </dev/null &
    java=$!
    kill_at_step 2>/dev/null
    wait "$java" 2>/dev/null
    code=$?
    step=$(last_step)
    if [ "$code" != 137 ]; then
        outcome=uncut detail="ended with $code: $(grep -A 1 -m 1 '^muster: ' "$folder/out" | tr -s '\n ' ' ')"
        # A fault that the previous test left without reporting it.
        [ "$code" != 4 ] || outcome=left
        return
    fi
    # A command that was running on the node when Muster was killed still completes.
    sleep 1
    open=$(open_in_ledger)
    if [ -z "$open" ]; then
        nothing_open
        return
    fi
    if [ "$mode" = deadline ]; then
        # A node that is not well now recovers at its deadline. Checks until then would only take processor time.
        healthy_within 0 || sleep "$(seconds_to_deadline)"
        if ! healthy_within "$heal_seconds"; then
            outcome=left detail=$wrong
            return
        fi
    fi
    reported || return
    "$muster" heal >"$folder/heal" 2>&1
    code=$?
    if [ "$code" != 0 ] || [ -n "$(open_in_ledger)" ]; then
        outcome=left detail="heal ended with $code: $(tr '\n' ' ' <"$folder/heal")"
        return
    fi
    if ! healthy_within 10; then
        outcome=left detail="after heal: $wrong"
        return
    fi
    if [ -n "$(locked)$(written)" ]; then
        outcome=left detail="after heal: $(locked | tr '\n' ' ') $(written)"
        return
    fi
    outcome=reported
    [ "$mode" = next ] || outcome=healed
}

# The ledger has no open fault: then none may be on the nodes, and none may be reported.
nothing_open() {
    outcome=nothing
    "$muster" heal --dry-run >"$folder/next" 2>&1
    ! grep -q '^open: ' "$folder/next" || outcome=unreported detail="the ledger is empty, but: $(tr '\n' ' ' <"$folder/next")"
    [ -z "$(open_on_nodes)" ] || outcome=unreported detail="armed on a node, not in the ledger: $(open_on_nodes | tr '\n' ' ')"
    healthy_within 10 || outcome=unreported detail=$wrong
    [ "$outcome" = nothing ] || return
    "$muster" heal >"$folder/heal" 2>&1 || outcome=left detail="heal ended with $?: $(tr '\n' ' ' <"$folder/heal")"
    [ -z "$(written)" ] || outcome=left detail="after heal: $(written)"
}

# written: prints the runs whose test data is not yet known to be deleted.
written() {
    for each in "$MUSTER_STATE_HOME"/workloads/*; do
        [ ! -e "$each" ] || printf 'keys of %s ' "${each##*/}"
    done
}

# reported: exit 0 if the next run is refused and reports exactly the open faults.
reported() {
    "$muster" run "$folder/cut-$fault.yaml" --confirm lab >"$folder/next" 2>&1 </dev/null
    code=$?
    response=$(sed -n 's/^        \([a-z-]* of [mp][0-9]* on lab (.*)\)$/\1/p' "$folder/next" | sort)
    if [ "$code" != 4 ] || [ "$response" != "$open" ]; then
        outcome=unreported detail="open: $open; the next start ended with $code and said: $response"
        return 1
    fi
    for each in $(open_on_nodes | tr ' ' '_'); do
        if ! printf '%s\n' "$response" | tr ' ' '_' | grep -q "^${each}_on_lab_"; then
            outcome=unreported detail="armed on a node and not reported: $each; said: $response"
            return 1
        fi
    done
}
