# Sourced by server.sh in the lab: a WAL archive and a base backup of one server, beside its disk, and the restore from them.
# shellcheck disable=SC2154 # server.sh shares its variables

backup=$home/backup

# require_answer SQL: prints its result in the drills' database, or exits with the error.
require_answer() {
    answer=$(query_database muster "$name" 30 "$1") || { echo "$name: $answer" >&2 && exit 1; }
    echo "$answer"
}

require_backup() {
    [ -e "$backup/$1" ] || { echo "$name: $2" >&2 && exit 1; }
}

# archive_mode changes only with a restart.
restart() {
    stop
    spawn >/dev/null
    await_answer
}

# begin_archiving SECONDS: PostgreSQL runs its commands in the data directory. A segment gets its name only when it is whole.
begin_archiving() {
    mkdir "$backup" "$backup/wal"
    give_to_server "$backup"
    configure 'archive_mode = on' "archive_timeout = $1" \
        "archive_command = 'cp %p ../../backup/part && sync ../../backup/part && mv ../../backup/part ../../backup/wal/%f'" >/dev/null
    restart
    require_answer "SELECT setting FROM pg_settings WHERE name = 'archive_timeout'" >"$runtime/archive-timeout"
    require_answer 'SELECT pg_switch_wal()' >/dev/null
    echo "$name: restarted with archive_timeout $1 s"
}

newest_segment() {
    find "$backup/wal" -regextype posix-extended -regex '.*/[0-9A-F]{24}' -printf '%f\n' | sort | tail -n 1
}

is_archiving() {
    [ -n "$(newest_segment)" ] || { echo "$name: its archive has no segment" && exit 1; }
    echo "$name: has archived $(newest_segment)"
}

await_promotion() {
    while [ -e "$data/recovery.signal" ] || [ "$(query "$name" 2 'SELECT pg_is_in_recovery()')" != f ]; do
        [ -e "/proc/$pid" ] || { echo "$name: the recovery failed: $(grep FATAL "$log" | grep -v 'the database system' | tail -n 1)" >&2 && return 1; }
        sleep 0.05
    done
}

# A restore that has not reached its promotion is given up, and the former data comes back.
abandon_restore() {
    [ -e "$data/recovery.signal" ] && [ -e "$lost/data" ] || return 0
    stop
    rm -f "$data/PG_VERSION" "$drill_settings"
}

return_disk() {
    abandon_restore
    rejoin_and_clean
}

end_archiving() {
    unconfigure >/dev/null
    return_disk
    [ "$(query "$name" 5 'SHOW archive_mode')" = off ] || restart
    for standby in $servers; do
        [ ! -e "$lab/$standby/disk/lost" ] || run_on_server "$standby" return-disk
    done
    rm -rf "$backup" "$data.new" "$runtime/archive-timeout"
}

is_not_archiving() {
    if [ -e "$backup" ] || [ "$(query "$name" 5 'SHOW archive_mode')" != off ]; then
        echo "$name: still has its archive, or does not answer"
        exit 1
    fi
    is_unconfigured
}

base_backup() {
    require_backup wal 'has no archive: put the step within the fault archive'
    rm -rf "$backup/base"
    as_server "$postgres_folder/pg_basebackup" --pgdata="$backup/base" --checkpoint=fast --dbname="host=$address port=5432 user=repl"
    echo "$name: base backup of $(du -sm "$backup/base" | cut -f 1) MB"
}

mark() {
    point=$(require_answer "SELECT pg_create_restore_point('mark')")
    echo "$name: restore point at $point"
}

delete_rows() {
    table=$(require_answer "SELECT oid::regclass FROM pg_class WHERE relname = 'writes' AND relnamespace::regnamespace::text ~ '^muster_run_' ORDER BY oid DESC LIMIT 1")
    rows=$(require_answer "WITH gone AS (DELETE FROM $table RETURNING 1) SELECT count(*) FROM gone")
    echo "$name: DELETE without WHERE: deleted=$rows"
}

# Moves the data of a server that still has it away. An orderly stop archives the last segment.
set_aside() {
    [ -e "$data/PG_VERSION" ] || return 0
    stop
    mkdir "$lost"
    mv "$data" "$lost/data"
}

# restore [mark]: ends when the server accepts writes. The end of the archive is read from its files, and not from the restored server.
restore() {
    require_backup base/backup_manifest 'has no base backup: the action snapshot must come first, on the same server'
    set_aside
    for standby in $servers; do
        [ "$standby" = "$name" ] || run_on_server "$standby" set-aside
    done
    last=$(newest_segment)
    end=$(((0x$(echo "$last" | cut -c 9-16) << 32) + (0x$(echo "$last" | cut -c 17-24) + 1) * $(wc -c <"$backup/wal/$last")))
    rm -rf "$data.new"
    cp -a "$backup/base" "$data.new"
    as_server touch "$data.new/recovery.signal"
    configure "restore_command = 'cp ../../backup/wal/%f %p'" >/dev/null
    # As arguments, these end with the process, and no standby copies them.
    # shellcheck disable=SC2034 # launch reads it
    recovery_target=${1:+--recovery_target_name=$1 --recovery_target_action=promote}
    mv "$data.new" "$data"
    spawn >/dev/null
    await_promotion
    create_slots
    echo "$name: restored on timeline $(timeline_of "$name"): archive_end=$end archive_timeout=$(cat "$runtime/archive-timeout")"
}
