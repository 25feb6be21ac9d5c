#!/bin/sh
# Measures how long commands take, and compares them with etcdctl and a bare JVM, alternating in the same run. Runs as root or an ordinary user. Starts
# its own labs and takes them down. Prints medians with counts. Takes about three minutes.
# Arguments: number of labs (default 5), runs of each warm command (default 15), number of drills (default 3).
set -eu
export MUSTER_ALLOW_UNSTEADY=1 # the fault must come on a busy machine too

PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
labs=${1:-5} warm=${2:-15} drills=${3:-3}
scratch=$(mktemp -d)
export MUSTER_STATE_HOME="$scratch/state"
. "$home/cli/bench/figures.sh"
muster() { "$home/muster" "$@"; }
trap 'muster lab down 2>/dev/null; rm -rf "$scratch"' EXIT
muster --version >/dev/null
. "$home/cli/launcher/jdk.sh"
find_jdk javac
echo 'class Bare { public static void main(String[] words) {} }' >"$scratch/Bare.java"
"$java_home/bin/javac" "$scratch/Bare.java"

round=0
while [ "$round" -lt "$labs" ]; do
    round=$((round + 1))
    took lab-up muster lab up
    took status-cold muster status
    [ "$round" = "$labs" ] || muster lab down 2>/dev/null
done
eval "$(muster lab env)"

round=0
while [ "$round" -lt "$warm" ]; do
    round=$((round + 1))
    took status muster status
    took etcdctl etcdctl endpoint status
    took bare "$java_home/bin/java" -cp "$scratch" Bare
    took help muster --help
    took drills muster drills
done

# Measures what a drill takes beyond its own phases: 5 s steady, 15 s of fault, 5 s steady.
round=0
while [ "$round" -lt "$drills" ]; do
    round=$((round + 1))
    took drill muster run etcd-leader-kill
done

echo "$(nproc) cores, load $(cut -d' ' -f1 /proc/loadavg)"
say lab-up "muster lab up, until healthy"
say status-cold "muster status, first after lab up"
say status "muster status, again"
say etcdctl "etcdctl endpoint status, same three, by relay"
say bare "a bare JVM"
say help "muster --help"
say drills "muster drills"
[ "$drills" = 0 ] || say drill "muster run etcd-leader-kill, beyond its 25 s" 25000
ratio status bare "muster status, to a bare JVM"
ratio help bare "muster --help, to a bare JVM"
