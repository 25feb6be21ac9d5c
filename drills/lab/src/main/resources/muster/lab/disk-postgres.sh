# Sourced by disk.sh: how a full disk affects a PostgreSQL primary.

eval "address=\$address_$name"

is_down() {
    sh "$lab/server.sh" is-down "$name"
}

sql() {
    PGOPTIONS='-c search_path=pg_catalog' timeout 8 "$postgres_folder/psql" -XAtq -w -h "$address" -p 5432 -U muster -d postgres -c "$1" 2>&1
}

# Refuses a standby: it does not crash on a full disk, because its WAL receiver keeps retrying.
require_fillable() {
    recovery=$(sql 'SELECT pg_is_in_recovery()') || :
    case $recovery in
        f) ;;
        t)
            echo "$name: is a standby, which does not die of a full disk: fill the primary's" >&2
            exit 1
            ;;
        *)
            echo "$name: does not answer, so nothing was done to it: $recovery" >&2
            exit 1
            ;;
    esac
}

# Writes more WAL than fits into the preallocated segments, which hold at most max_wal_size. PostgreSQL then cannot create the next segment, and
# a primary that cannot write WAL stops with a PANIC. Its restart needs that segment, too. The messages touch no table.
force_allocation() {
    sql "SELECT count(pg_logical_emit_message(false, 'muster', repeat('0', 1048576))) FROM generate_series(1, 256)"
}

# After its first crash, the server may complete a recovery for which the last segment had just enough space. A new connection must then write
# the catalog cache (pg_internal.init), for which no space is left. This frees 1 MiB for it: otherwise no client could connect and write more WAL.
admit_clients() {
    truncate -s -1048576 "$filler"
    sql 'SELECT 1' >/dev/null || :
}

log_excerpt() {
    grep -i 'PANIC: .*: no space left on device' | tail -n 1 | sed 's/^.*\(PANIC\):  */\1: /' | cut -c 1-300
}

restart_member() {
    sh "$lab/server.sh" rejoin "$name"
}

is_healthy() {
    sh "$lab/server.sh" is-healthy "$name"
}
