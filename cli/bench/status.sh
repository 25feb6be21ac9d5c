#!/bin/sh
# Compares "muster status" with etcdctl and psql in states that operators report. Starts real etcd servers on the loopback interface, and a lab with
# PostgreSQL, and ends them. Prints two tables. Takes about three minutes. ETCD can name another etcd program.
set -u

home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
scratch=$(mktemp -d)
export MUSTER_STATE_HOME="$scratch/state" ETCDCTL_API=3
trap 'stop 1 2 3; "$home/muster" lab down 2>/dev/null; rm -rf "$scratch"' EXIT

client() { echo "http://127.0.2.$1:2379"; }
peer() { echo "http://127.0.2.$1:2380"; }
everyone="m1=$(peer 1),m2=$(peer 2),m3=$(peer 3)"
addresses="$(client 1),$(client 2),$(client 3)"

# start NUMBER INITIAL_CLUSTER OPTION...: starts one member.
start() {
    number=$1 cluster=$2
    shift 2
    "${ETCD:-etcd}" --name "m$number" --data-dir "$scratch/m$number" --initial-cluster "$cluster" \
        --listen-client-urls "$(client "$number")" --advertise-client-urls "$(client "$number")" \
        --listen-peer-urls "$(peer "$number")" --initial-advertise-peer-urls "$(peer "$number")" "$@" >>"$scratch/m$number.log" 2>&1 &
    echo $! >"$scratch/pid$number"
}

# stop NUMBER...: ends these members, if they run.
stop() {
    for number in "$@"; do
        [ -f "$scratch/pid$number" ] || continue
        pid=$(cat "$scratch/pid$number")
        kill -9 "$pid"
        wait "$pid"
        rm "$scratch/pid$number"
    done 2>/dev/null
}

three() {
    for number in 1 2 3; do start "$number" "$everyone"; done
    until etcdctl --endpoints "$addresses" endpoint health >/dev/null 2>&1; do sleep 0.2; done
}

change() {
    until etcdctl --endpoints "$(client 1)" "$@" >/dev/null 2>&1; do sleep 0.5; done
}

# row STATE ADDRESSES: asks both programs and prints one row of the table.
row() {
    listed=$(etcdctl --command-timeout 2s --endpoints "$2" member list 2>/dev/null | grep -c .)
    answering=$(etcdctl --command-timeout 2s --endpoints "$2" endpoint status 2>/dev/null | grep -c .)
    healthy=$(etcdctl --command-timeout 2s --endpoints "$2" endpoint health 2>&1 | grep -c 'is healthy')
    "$home/muster" status --endpoints "$2" >"$scratch/said" 2>&1
    code=$?
    response=$(sed -n '1,2{s/^.* · [0-9]* voters\{0,1\} *//;p}' "$scratch/said" | tr -s ' \n' ' ')
    printf '| %-28s | %6s | %6s | %7s | %-45s | %4s |\n' "$1" "$listed" "$answering" "$healthy" "${response% }" "$code"
    stop 1 2 3
    rm -rf "$scratch"/m*
}

"$home/muster" --version >/dev/null
printf '| %-28s | %6s | %6s | %7s | %-45s | %4s |\n' "state" "listed" "status" "healthy" "muster status" "exit"
echo '|------------------------------|-------:|-------:|--------:|-----------------------------------------------|-----:|'

three && row "three members" "$addresses"
three && row "one address of three" "$(client 2)"
three && stop 3 && sleep 2 && row "one member down" "$addresses"
three && stop 2 3 && sleep 3 && row "two members down" "$addresses"
three && change member add m4 --peer-urls="$(peer 9)" && row "a fourth never started" "$addresses"
start 1 "m1=$(peer 1)" && change member add m2 --peer-urls="$(peer 9)" && sleep 2 && row "a second never started" "$(client 1)"
three && stop 3 && rm -rf "$scratch/m3" && start 3 "m3=$(peer 3)" && sleep 3 && row "m3 is a cluster of its own" "$addresses"
three && stop 1 2 3 && start 1 "$everyone" --force-new-cluster && sleep 3 && row "after a reset, others off" "$addresses"
three && kill -STOP "$(cat "$scratch/pid3")" && row "one member paused" "$addresses"
start 1 "m1=$(peer 1)" --enable-grpc-gateway=false && sleep 2 && row "gRPC alone" "$(client 1)"
three && change user add root:pw && change user grant-role root root && change auth enable && row "authentication is on" "$addresses"
start 1 "m1=$(peer 1)" --quota-backend-bytes=1000000 && sleep 2
while etcdctl --endpoints "$(client 1)" put key "$(head -c 100000 /dev/zero | tr '\0' x)" >/dev/null 2>&1; do :; done
row "database full" "$(client 1)"

# "muster lab env" sets these.
PGPORT_p1='' PGPORT_p2=''

# Asks each server of the lab with psql. A server that does not answer counts for nothing.
total() {
    sum=0
    for port in "$PGPORT_p1" "$PGPORT_p2"; do
        sum=$((sum + $(psql -p "$port" -Atc "$1" 2>/dev/null || echo 0)))
    done
    echo "$sum"
}

# servers STATE: asks both programs about the lab and prints one row.
servers() {
    "$home/muster" status >"$scratch/said" 2>&1
    code=$?
    printf '| %-28s | %9s | %9s | %-45s | %4s |\n' "$1" "$(total 'SELECT count(*) FROM (SELECT 1 WHERE NOT pg_is_in_recovery()) AS primaries')" \
        "$(total "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")" \
        "$(sed -n '1,2{s/^.* · [0-9]* servers\{0,1\} *//;p}' "$scratch/said" | tr -s ' \n' ' ')" "$code"
}

"$home/muster" lab up --etcd 0 --postgres 2 >/dev/null 2>&1
eval "$("$home/muster" lab env)"
printf '\n| %-28s | %9s | %9s | %-45s | %4s |\n' "state" "primaries" "streaming" "muster status" "exit"
echo '|------------------------------|----------:|----------:|-----------------------------------------------|-----:|'
servers "primary and standby"
sql() { psql -p "$1" -qAtc "$2" >/dev/null; }
sql "$PGPORT_p2" 'SELECT pg_wal_replay_pause()' && servers "replay paused"
sql "$PGPORT_p2" 'SELECT pg_wal_replay_resume()'
sql "$PGPORT_p1" "SELECT pg_create_physical_replication_slot('left', true)"
sql "$PGPORT_p1" 'ALTER SYSTEM SET wal_keep_size = 0' && sql "$PGPORT_p1" 'SELECT pg_reload_conf()'
for _ in 1 2 3 4 5; do sql "$PGPORT_p1" 'CREATE TABLE t()' && sql "$PGPORT_p1" 'DROP TABLE t; SELECT pg_switch_wal()'; done
servers "a slot that nobody uses"
sql "$PGPORT_p1" "SELECT pg_drop_replication_slot('left')"
sql "$PGPORT_p2" 'SELECT pg_promote()' && servers "standby promoted as well"
