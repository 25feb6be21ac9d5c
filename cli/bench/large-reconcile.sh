#!/bin/sh
# Measures time and memory of a reconciliation of large servers, beside pg_basebackup.
# Both have a table with ROWS rows of about 230 bytes. After the split brain, the losing
# server changes CHANGED rows and inserts as many, and the winner changes CHANGED / 100 other rows. Starts its own lab and takes it down.
# Arguments: ROWS (default 20000000: data directories of 5 GB, in all 25 GB of disk), CHANGED (default 100000).
set -eu

PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
rows=${1:-20000000} changed=${2:-100000}
scratch=$(mktemp -d)
export MUSTER_STATE_HOME="$scratch/state"
muster() { "$home/muster" "$@"; }
trap 'muster lab down 2>/dev/null; rm -rf "$scratch"' EXIT

sql() {
    port=$1
    shift
    psql -XAtq -v ON_ERROR_STOP=1 -p "$port" -d postgres "$@"
}

muster lab up --etcd 0 --postgres 2
eval "$(muster lab env)"
# shellcheck disable=SC2154 # by "lab env"
p1=$PGPORT_p1 p2=$PGPORT_p2
begin=$(date +%s)
sql "$p1" -c "CREATE TABLE orders (id bigint PRIMARY KEY, customer int NOT NULL, placed timestamptz NOT NULL, text text NOT NULL)"
# In parts, so that the standby can follow and WAL files are removed.
part=0
while [ "$part" -lt 20 ]; do
    sql "$p1" -c "INSERT INTO orders SELECT i, i % 99991, now(), repeat(md5(i::text), 5)
                  FROM generate_series($part * $rows / 20 + 1, ($part + 1) * $rows / 20) i"
    part=$((part + 1))
done
sql "$p1" -c "VACUUM ANALYZE orders" -c "CHECKPOINT"
until [ "$(sql "$p2" -c "SELECT pg_last_wal_replay_lsn() >= '$(sql "$p1" -c "SELECT pg_current_wal_lsn()")'")" = t ]; do sleep 1; done
echo "$rows rows, a database of $(sql "$p1" -c "SELECT pg_size_pretty(pg_database_size('postgres'))"), loaded in $(($(date +%s) - begin)) s"

# From inside the lab, as Muster connects: the relay to this machine's ports would slow it down.
. "$home/cli/launcher/enter-lab.sh"
live_lab
sync
begin=$(date +%s%N)
(enter_lab pg_basebackup --host=198.18.1.21 --port=5432 --checkpoint=fast --pgdata="$scratch/backup")
backup=$((($(date +%s%N) - begin) / 1000000))
rm -rf "$scratch/backup"

for port in "$p1" "$p2"; do
    sql "$port" -c "ALTER SYSTEM SET wal_keep_size = '20GB'" -c "SELECT pg_reload_conf()" >/dev/null
done
sql "$p2" -c "SELECT pg_promote()" >/dev/null
sql "$p1" -c "UPDATE orders SET customer = -1 WHERE id <= $changed" \
    -c "INSERT INTO orders SELECT i, 1, now(), repeat(md5(i::text), 5) FROM generate_series($rows + 1, $rows + $changed) i"
sql "$p2" -c "UPDATE orders SET customer = -2 WHERE id > $rows - $changed / 100"

begin=$(date +%s)
mkfifo "$scratch/lines"
while IFS= read -r line; do printf '%4d s  %s\n' $(($(date +%s) - begin)) "$line"; done <"$scratch/lines" &
"$home/muster" reconcile --winner p2 --confirm p1 --accept-loss >"$scratch/lines" 2>&1 &
reconciliation=$!
# The launcher replaces itself by the JVM. VmHWM is its largest size since its start, with mapped files, which the kernel can write out. RssAnon is
# what it holds in memory at this moment.
while kill -0 "$reconciliation" 2>/dev/null; do
    size=$(awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/$reconciliation/status" 2>/dev/null) || size=
    memory=${size:-${memory:-0}}
    held=$(awk '/^RssAnon/ { print int($2 / 1024) }' "/proc/$reconciliation/status" 2>/dev/null) || held=
    [ "${held:-0}" -le "${anonymous:-0}" ] || anonymous=$held
    sleep 1
done
result=0
wait "$reconciliation" || result=$?
took=$(($(date +%s) - begin))
wait
echo "reconciled in $took s, at most $memory MB of memory, $anonymous MB of it without mapped files, exit code $result"
awk -v took="$took" -v backup="$backup" 'BEGIN { printf "pg_basebackup took %.1f s: ratio %.1f\n", backup / 1000, took * 1000 / backup }'
[ "$(sql "$p1" -c "SELECT count(*), sum(customer) FROM orders")" = "$(sql "$p2" -c "SELECT count(*), sum(customer) FROM orders")" ]
exit "$result"
