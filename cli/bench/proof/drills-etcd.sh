# Sourced by soak.sh, signals.sh and races.sh: the etcd faults to test, and the steps at which Muster is killed.

# Gives each member its own disk, so that the tests include a full disk.
lab_shape=--disk-limit=512M
# How long an automatic recovery may take once it has started.
heal_seconds=10
clients=9
held=1s inner=

all_faults='kill stop pause isolate cut quota-full disk-full lose-data'

# The steps at which a fault may be open. Their number has no common divisor with the number of faults plus one, so that --each covers
# every pair.
steps='lock-taken fault-intended fault-armed fault-injected fault-bit fault-healing fault-healed node-clean fault-disarmed fault-struck
    lock-released'
aims="start began step-began workload-removed $steps"

# fault_yaml FAULT: sets fault_words and target to a valid injection with random options.
fault_yaml() {
    pick leader leader follower quorum
    target=$picked
    fault_words=$1
    case $1 in
        quota-full | disk-full | lose-data)
            # One member is enough: if its quota is full, the whole cluster rejects writes; the other two faults affect one member at a time.
            [ "$target" != quorum ] || target=leader
            ;;
        isolate)
            pick peers clients both
            from=$picked
            pick both in out
            fault_words="{isolate: {from: $from, direction: $picked}}"
            ;;
        cut)
            pick one rest
            from=$picked
            [ "$from" = rest ] || [ "$target" != quorum ] || target=leader
            pick both in out
            fault_words="{cut: {from: $from, direction: $picked}}"
            ;;
    esac
}
