# Included before host-server.sh and host-postgres.sh: stops a server, keeps a copy of its data, replaces the data, and starts the server as a standby.

# Prints the ids of all processes of the server, including children that outlived the postmaster.
processes() {
    find /proc/[0-9]*/cwd -maxdepth 0 -printf '%h %l\n' 2>/dev/null | while read -r each folder; do
        [ "$folder" = "$data" ] || continue
        case $(readlink "$each/exe" 2>/dev/null) in */postgres* | */postmaster*) echo "${each#/proc/}" ;; esac
    done
}

# Creates standby.signal before the shutdown, so that neither systemd nor a reboot starts a second primary.
stop() {
    [ -n "$(processes)" ] || return 0
    as_owner touch "$data/standby.signal"
    sync "$data"
    pid=$(head -n 1 "$data/postmaster.pid")
    if [ -n "$service" ] && [ "$(systemctl show --property=MainPID --value "$service")" = "$pid" ]; then
        systemctl stop "$service"
    else
        kill -INT "$pid"
    fi
    give_up=$(($(date +%s) + 600))
    while [ -n "$(processes)" ]; do
        [ "$(date +%s)" -le "$give_up" ] || fail "PostgreSQL, process $pid, still runs 10 minutes after a fast shutdown"
        sleep 0.1
    done
    rm -f "$record/held"
}

keep_as() {
    kept=${data%/*}/$1
    if [ ! -e "$kept" ]; then
        # A reboot starts the server again, as a standby.
        stop
        require_space 0
        rm -rf "$kept.part"
        cp -aL --reflink=auto "$data" "$kept.part"
        [ -z "$(processes)" ] || fail 'PostgreSQL was started while its data was copied'
        sync -f "$kept.part"
        mv "$kept.part" "$kept"
        sync -f "$kept"
    fi
    write kept "$kept"
    echo "$kept"
}

log_excerpt() {
    collected=$(sed -n 's/^stderr //p' "$data/current_logfiles" 2>/dev/null) || :
    [ -z "$collected" ] || log=$(cd "$data" && realpath "$collected")
    last=$(tail -n 1 "$log")
    case $last in
        *FATAL:* | *PANIC:*) printf '%s\n' "${last##*[LC]:  }" ;;
        *) tail -n 3 "$log" ;;
    esac | cut -c 1-300
}

# Exit 0 for what belongs to the operator in a data directory: configuration, certificates and logs. pg_rewind and pg_basebackup would replace it.
is_operators() {
    case ${1##*/} in
        *.conf | pg_log) ;;
        base | global | pg_* | PG_VERSION | backup_* | tablespace_map* | postmaster.* | *.signal | current_logfiles | promote) return 1 ;;
    esac
}

operators_files() {
    for each in "$1"/* "$1"/.[!.]*; do
        [ -e "$each" ] || [ -L "$each" ] || continue
        ! is_operators "$each" || printf '%s\n' "$each"
    done
}

# Moves the data away, and then what belongs to the operator out of it.
move_aside() {
    stop
    has_copy || fail 'there is no copy of its data, so the data is not changed'
    if [ -e "$data/PG_VERSION" ]; then
        rm -rf "$own" "$own.part" "$half"
        mv -T "$data" "$half"
    fi
    if [ ! -e "$own" ]; then
        mkdir -p "$own.part"
        operators_files "$half" | while IFS= read -r each; do mv "$each" "$own.part/"; done
        mv -T "$own.part" "$own"
    fi
    sync -f "${data%/*}"
}

# move_back DIRECTORY: makes complete data the server's own. Hard links make a repetition possible and take no space.
move_back() {
    operators_files "$1" | while IFS= read -r each; do rm -rf "$each"; done
    find "$own" -mindepth 1 -maxdepth 1 -exec cp -al -t "$1" {} +
    as_owner touch "$1/standby.signal"
    sync -f "$1"
    [ "$1" = "$half" ] || rm -rf "$half"
    mv -T "$1" "$data"
    sync -f "${data%/*}"
    rm -rf "$own"
}

# Deletes the old data first, of which there is a complete copy, because there may be no space for a third one.
copy_of() {
    slot=$1
    shift
    move_aside
    login "$@"
    rm -rf "$half" "$new"
    while IFS= read -r each; do
        rm -rf "$each/PG_$(cat "$(cat "$record/kept")/PG_VERSION")"_*
    done <"$record/tablespaces"
    wal=$(cat "$record/wal")
    [ -z "$wal" ] || find "$wal" -mindepth 1 -delete
    if ! response=$(as_owner "${program%/*}/pg_basebackup" --pgdata="$new" ${wal:+"--waldir=$wal"} --wal-method=stream --checkpoint=fast \
        --slot="$slot" --no-password 2>&1); then
        fail "pg_basebackup failed: $(failure_reason)"
    fi
    move_back "$new"
    echo 'pg_basebackup copied the data'
}

standby_of() {
    stop
    settings=$data/postgresql.auto.conf
    refusal=$({
        [ ! -e "$settings" ] || sed -E '/^[[:space:]]*primary_(conninfo|slot_name)[[:space:]=]/Id' "$settings"
        printf '%s\n' "$@" | cat
    } 2>&1 >"$settings.new") || fail "$settings cannot be written: ${refusal##*: }"
    chown --reference="$data" "$settings.new"
    sync "$settings.new"
    mv "$settings.new" "$settings"
    as_owner touch "$data/standby.signal"
    if [ -n "$service" ]; then
        systemctl reset-failed "$service" 2>/dev/null || :
        systemctl start "$service" || fail "$service does not start: $(log_excerpt)"
    else
        launch
    fi
    echo "$host: starts as a standby; standby.signal, primary_conninfo and primary_slot_name are set in $data"
}
