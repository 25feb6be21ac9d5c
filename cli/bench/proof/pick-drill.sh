# Sourced by soak.sh: chooses the drill, and when Muster is killed. The store's own file sets all_faults, aims (the journal event at which Muster is
# killed; "start" is before there is a journal), steps (those of them at which a fault may be open) and clients, and defines
# fault_yaml.

known_fault() {
    case " $all_faults " in *" $1 "*) return 0 ;; *) return 1 ;; esac
}


# pick_drill: sets fault, aim, times (at which occurrence of the event), delay (milliseconds after it) and mode: whether the node must
# recover at its deadline, or the next run starts at once. The deadline is little more than the margin of 30 s.
pick_drill() {
    # shellcheck disable=SC2086,SC2154 # the words are to be split; the sourcing script sets in_turn
    if [ "$in_turn" = yes ]; then
        set -- $faults
        kinds=$# round=$(((turn - 1) / $#))
        shift $(((turn - 1) % kinds))
        picked=$1
        set -- $steps
        shift $(((turn - 1 + round) % $#))
        aim=$1
    else
        pick $aims
        aim=$picked
        pick $faults
    fi
    fault=$picked
    fault_yaml "$fault"
    pick 1 1 2
    times=$picked
    case $aim,$target in
        step-began,* | fault-*,quorum | node-clean,quorum) ;;
        *) times=1 ;;
    esac
    pick 1 60 400
    [ "$in_turn" = no ] || pick 1 1 40
    delay=$(below "$picked")
    [ "$aim" != start ] || delay=$(below 2500)
    pick deadline next
    # With --each, one test in seven waits for the node's deadline, which takes long. Seven has no common divisor with the number of faults, so
    # that each fault is included.
    [ "$in_turn" = no ] || picked=next
    [ "$in_turn" = no ] || [ $((turn % 7)) != 4 ] || picked=deadline
    mode=$picked
    write_drill "$folder/cut-$fault.yaml"
}

# write_drill FILE: writes a drill with one fault and short phases.
write_drill() {
    cat >"$1" <<END
title: Members are lost, and Muster with them
believes: The node heals by itself.
teaches: [healing]
store: $store
workload: {clients: $clients, rate: 100/s, keys: 16, reads: 50%, deadline: 1s}
timeline:
  - steady: 1s
  - inject: {fault: $fault_words, target: $target, for: $held$inner}
expect:
  - lost-writes: 0
runbook: {symptom: none, first: none, decide: none, verify: none}
END
}
