#!/bin/sh
# Tests the launcher with real processes: tests.sh TREE UNTESTED, where TREE is a built copy that may be changed, and UNTESTED the file
# in which to record what cannot be tested on this machine. Prints the failed checks, then "launcher: N passed, N failed". Only how the launcher enters a
# lab differs for root, so root runs only these checks.
set -u
tree=$1 untested=$2
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster launcher.XXXXXX") || exit 1
trap 'kill $(jobs -p) 2>/dev/null; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP

. "$here/checks.sh"
. "$tree/cli/launcher/enter-lab.sh"
real_jdk=${JAVA_HOME:-}
make_jdk "$scratch/jdk" 25.0.1
unset MUSTER_INSIDE_LAB
export JAVA_HOME="$scratch/jdk" JAVA_SEEN="$scratch/java" MUSTER_STATE_HOME="$scratch/a state"
cd "$scratch" || exit 1
touch "$tree/cli/target/stamp"

. "$here/lab-checks.sh"
if [ "$(id -u)" != 0 ]; then
    . "$here/jdk-checks.sh"
    . "$here/signal-checks.sh"
    . "$here/package-checks.sh"
    . "$here/build-checks.sh"
fi

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
