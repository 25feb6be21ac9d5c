#!/bin/sh
# Kills Muster with SIGKILL at random moments of drills. Checks that the node recovers by its deadline without Muster, and that the
# next run reports exactly the open faults.
#
#   soak.sh [--store etcd|postgres] [--cuts N] [--labs N] [--results FILE] [--each] [FAULT...]
#   soak.sh --table FILE...
#
#   --store STORE    whose drills to run; default etcd
#   --cuts N         how many times to kill Muster; default 20
#   --labs N         how many labs in parallel; default 2
#   --results FILE   appends one line per test to FILE, so that several runs for one store add up; keeps the evidence of failed
#                    tests in FILE.kept
#   --each           goes through the faults and steps in order instead of choosing at random
#   --table          prints a table of fault, step and outcome from such files
#
# Exits with 1 if a fault was left or not reported, or if most drills ended before Muster could be killed.
set -u
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too
here=$(cd -- "${0%/*}" && pwd) || exit 1
muster=$here/../../muster
. "$here/proof/node.sh"
. "$here/proof/cut.sh"

usage() {
    echo "usage: soak.sh [--store etcd|postgres] [--cuts N] [--labs N] [--results FILE] [--each] [FAULT...] | --table FILE..." >&2
    exit 64
}

store=etcd cuts=20 labs=2 results='' in_turn=no
while [ "$#" -gt 0 ]; do
    case $1 in
        --table)
            shift
            cat -- "$@" | awk -F '\t' -f "$here/proof/table.awk"
            exit
            ;;
        --store) store=${2-} && shift ;;
        --cuts) cuts=$2 && shift ;;
        --labs) labs=$2 && shift ;;
        --results) results=$2 && shift ;;
        --each) in_turn=yes ;;
        -*) usage ;;
        *) break ;;
    esac
    shift
done
case $store in
    etcd) . "$here/proof/drills-etcd.sh" ;;
    postgres) . "$here/proof/drills-postgres.sh" ;;
    *) usage ;;
esac
. "$here/proof/pick-drill.sh"
[ "$#" -gt 0 ] || {
    # shellcheck disable=SC2086 # the words are to be split
    set -- $all_faults
}
for fault; do known_fault "$fault" || { echo "soak.sh: no such fault: $fault; there are: $all_faults" >&2 && exit 64; }; done
faults=$*

. "$here/proof/labs.sh"

take_turn() {
    pick_drill
    cut_once
    result "$fault" "$step" "$mode" "$outcome" "$aim" "$detail"
    echo "$turn: $fault, $step, $mode: $outcome${detail:+ ($detail)}"
    case $outcome in
        healed | reported | nothing) ;;
        *) replace_lab ;;
    esac
}

work_on_labs
awk -F '\t' -f "$here/proof/table.awk" "$scratch/these"
