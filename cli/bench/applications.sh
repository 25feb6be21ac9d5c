#!/bin/sh
# applications.sh impact [PODS...]   times "muster impact" on 100 nodes, beside curl on the same API
# applications.sh probes [ROUNDS]    plants outages of 1, 3 and 10 s, and checks that each reported interval contains its outage
set -eu

home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
. "$home/cli/launcher/jdk.sh"
. "$home/cli/bench/classes.sh"
scratch=$(mktemp -d "${TMPDIR:-/tmp}/applications.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
classes drills/applications
export MUSTER_STATE_HOME="$scratch/state"
case ${1:-} in
    impact)
        shift
        [ $# -gt 0 ] || set -- 3000 30000
        "${java_home:?}/bin/java" -Xmx3g -cp "${class_path:?}" muster.applications.impact.ImpactBenchmark "$home/muster" "$scratch" "$@"
        ;;
    probes) "$java_home/bin/java" -cp "$class_path" muster.applications.probe.PlantedOutages "$home/muster" "${2:-5}" ;;
    *) sed -n '2,3s/^# //p' "$0" >&2 && exit 64 ;;
esac
