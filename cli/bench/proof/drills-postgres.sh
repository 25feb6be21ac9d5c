# Sourced by soak.sh: the PostgreSQL faults to test, and the steps at which Muster is killed.

# Gives each server its own disk and an adjustable clock, so that the tests include a full disk and a clock jump.
lab_shape='--etcd 0 --postgres 2 --clocks --disk-limit=512M'
# How long an automatic recovery may take once it has started: it may copy, rewind and start a former primary, and wait until it streams.
heal_seconds=45
clients=8

all_faults='kill stop pause isolate cut settings lose-data disk-full clock-jump'

# The steps as for etcd, and those during a promotion or with two possible primaries.
steps='act-began act-done fault-healing fault-healed node-clean fault-disarmed fault-struck lock-released lock-taken fault-intended
    fault-armed fault-injected fault-bit'
aims="start began step-began workload-removed $steps"

# fault_yaml FAULT: sets fault_words, target and held to a valid injection with random options, and inner to the steps during the fault. Some promote
# the standby, so that recovery meets another primary.
fault_yaml() {
    pick primary standby
    target=$picked
    fault_words=$1 held=1s inner=
    case $1 in
        kill | stop | pause | isolate | cut)
            if promotes; then
                target=primary held=6s
                inner=', steps: [{action: {do: promote, target: standby, within: 6s}}]'
            fi
            ;;
    esac
    case $1 in
        isolate)
            pick peers clients both
            from=$picked
            pick both in out
            fault_words="{isolate: {from: $from, direction: $picked}}"
            ;;
        cut)
            pick both in out
            fault_words="{cut: {from: one, direction: $picked}}"
            ;;
        settings)
            fault_words='{settings: {synchronous-standbys: "*", synchronous-commit: "on"}}'
            [ "$target" = primary ] || fault_words='{settings: {apply-delay: 2s}}'
            ;;
        disk-full)
            # A full disk does not crash a standby.
            target=primary
            ;;
        clock-jump) fault_words='{clock-jump: {by: 10m}}' ;;
    esac
    case $aim,$inner in act-*,) aim=fault-bit ;; esac
}

# promotes: exit 0 if this drill promotes the standby. With --each: if Muster is killed during the promotion, and in every other round.
promotes() {
    case $aim in act-*) return 0 ;; esac
    [ "$in_turn" = no ] || return $((round % 2))
    [ "$(below 2)" = 0 ]
}
