#!/bin/sh
# Measures how long "muster report" takes for the longest drill, with the launcher's heap size: reading.sh [SECONDS] [CALLS A SECOND].
set -eu

home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
. "$home/cli/launcher/jdk.sh"
. "$home/cli/bench/classes.sh"
scratch=$(mktemp -d "${TMPDIR:-/tmp}/reading.XXXXXX")
trap 'rm -rf "$scratch"' EXIT
classes drills/engine
"$java_home/bin/java" -cp "$class_path" muster.engine.evidence.LongRun "$scratch/run" "${1:-1800}" "${2:-2000}"
cp "$home/drills/catalog/etcd-leader-kill.yaml" "$scratch/run/drill.yaml"
du -h "$scratch/run/history.jsonl"
export MUSTER_STATE_HOME="$scratch/state"
begun=$(date +%s)
"$home/muster" report "$scratch/run"
echo "muster report took $(($(date +%s) - begun)) s; processor time of this script's programs:"
times
