# Sourced by server.sh: the steps that turn the losing server of a split brain into a standby again. A person decides which server wins.

reaches() {
    if ! answer=$(query "$1" 5 'SELECT 1'); then
        echo "$name: its node cannot reach $1 (${answer:-no answer within 5 s}): restore the network between them first" >&2
        exit 1
    fi
    echo "$name: its node reaches $1"
}

# Copies the data under a temporary name, and renames the copy once it is complete.
keep_as() {
    if [ -e "$home/$1" ]; then
        echo "$home/$1"
        return 0
    fi
    if [ -n "$(processes)" ]; then
        echo "$name: is running, so a copy of its data would be inconsistent" >&2
        exit 1
    fi
    rm -rf "$home/$1.part"
    require_space "$data"
    cp -a --reflink=auto "$data" "$home/$1.part"
    sync -f "$home/$1.part"
    mv "$home/$1.part" "$home/$1"
    sync -f "$home"
    echo "$home/$1"
}

# An archive may have the WAL of the winner, which the server would otherwise replay.
without_upstream='--primary_conninfo= --primary_slot_name= --restore_command= --recovery_target_timeline=current'

# Starts the server in recovery, so that it is read-only, and without an upstream, so that it receives no WAL.
hold() {
    stop
    as_server touch "$data/standby.signal"
    held=yes
    spawn
    await_answer
    echo "$name: runs read-only, without an upstream"
}

# rewind_to WINNER [--dry-run]: runs pg_rewind; exit 9 if it refuses or fails.
rewind_to() {
    stop
    if [ -e "$data.half" ]; then
        echo "its data is half rewound, by an attempt that did not finish"
        exit 9
    fi
    [ -n "${2:-}" ] || begin_rewind
    # shellcheck disable=SC2086 # a word or none
    if ! response=$(as_server "$postgres_folder/pg_rewind" ${2:-} --target-pgdata="$data" --config-file="$config" \
        --source-server="host=$(address_of "$1") port=5432 user=muster dbname=$(database_of "$1")" 2>&1); then
        printf '%s\n' "$response" | grep -v '^$' | tail -n 1 | sed 's/^pg_rewind: //'
        exit 9
    fi
    [ -n "${2:-}" ] || end_rewind
    printf '%s\n' "$response" | grep -v '^$' | tail -n 3 | sed 's/^pg_rewind: //'
}

copy_of() {
    other_primary=$1
    other_timeline=$(timeline_of "$1")
    stop
    copy_from_primary
}

standby_of() {
    other_primary=$1
    require_other_primary
    if [ -n "$(processes)" ] && streams "$(timeline_of "$1")"; then
        echo "$name: streams from $1"
    else
        stop
        stream_from "$1"
    fi
    release
}
