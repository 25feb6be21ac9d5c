#!/bin/sh
# Compares the writes per second of "muster observe --throughput" with those of pgbench: in turns on one lab, from the same network namespace, with
# the same prepared statement, and as many clients and writes. Argument: rounds (default 5).
set -eu

PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
scratch=$(mktemp -d)
export MUSTER_STATE_HOME="$scratch/state"
. "$home/cli/launcher/jdk.sh"
. "$home/cli/launcher/enter-lab.sh"
. "$home/cli/bench/classes.sh"
muster() { "$home/muster" "$@"; }
trap 'muster lab down 2>/dev/null; rm -rf "$scratch"' EXIT
classes drills/postgres
"$java_home/bin/java" -cp "$class_path" muster.postgres.PgbenchScript "$scratch"

# measured FIELD: prints a number of the last observation's throughput.
measured() { tr -d ' \n' <"$scratch/report.json" | sed 's/.*"throughput":{[^}]*"'"$1"'":\([0-9]*\).*/\1/'; }

muster lab up --etcd 0 --postgres 2 >/dev/null
eval "$(muster lab env)"
live_lab
echo "writes a second: Muster's, pgbench's, ratio"
for round in $(seq "${1:-5}"); do
    muster observe --throughput --store postgres -o json >"$scratch/report.json" 2>"$scratch/errors" || { cat "$scratch/errors" >&2 && exit 1; }
    clients=$(measured clients) writes=$(measured writes)
    psql -Xq -f "$scratch/create.sql"
    (enter_lab pgbench --no-vacuum --protocol=prepared --client="$clients" --jobs=2 --transactions=$((writes / clients)) --define=turn=0 \
        --file="$scratch/insert.sql" --host=198.18.1.21 --port=5432) >"$scratch/pgbench"
    psql -Xq -c 'SET client_min_messages = warning' -f "$scratch/drop.sql"
    awk -v round="$round" -v ours=$((writes * 1000000000 / $(measured nanos))) \
        '/^tps/ { printf "round %d: %d  %d  %.2f\n", round, ours, $3, ours / $3 }' "$scratch/pgbench"
done
