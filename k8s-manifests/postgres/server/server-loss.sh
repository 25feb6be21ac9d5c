# Sourced by server.sh: simulates the loss of one server's data, and verifies the copy that replaces it.

# Moves the whole data directory away, so that data that exists nowhere else can be restored.
lose() {
    if [ -e "$lost" ]; then
        echo "$name: its data were lost before: nothing was done to it" >&2
        exit 1
    fi
    require_process
    mkdir "$lost"
    signal_server KILL
    if ! await_end 5; then
        echo "$name: its processes do not end" >&2
        exit 1
    fi
    mv "$data" "$lost/data"
    echo "$name: its data directory is gone"
}

# lost: also succeeds if a copy runs in place of the lost data.
lost() {
    if [ ! -e "$lost/data" ]; then
        echo "$name: has its data"
        exit 1
    fi
    if [ -e "$data/PG_VERSION" ]; then
        echo "$name: its own data stay lost, a copy is in their place"
        return 0
    fi
    output=$(is_down) || { echo "$output" && exit 1; }
    echo "$output, and it has no data directory"
}

# If no other server is a primary, there is nothing to copy, and the lost data may be the only copy: restores it.
rejoin_and_clean() {
    find_other_primary
    if [ -e "$lost/data" ] && [ ! -e "$data/PG_VERSION" ] && [ -z "$other_primary" ]; then
        rm -rf "$data"
        mv "$lost/data" "$data"
        echo "$name: no other server is a primary: its data were put back"
    fi
    rejoin
    rm -rf "$lost"
}

# same_as_primary SQL WHAT: runs the query on this server and on the primary. If the results are equal, sets own to it; otherwise prints the difference.
same_as_primary() {
    own=$(query "$name" 5 "$1") && theirs=$(query "$other_primary" 5 "$1") && [ "$own" = "$theirs" ] && return 0
    echo "$name: $2 is ${own:-unknown}, that of $other_primary is ${theirs:-unknown}"
    return 1
}

# verify_copy: verifies and prints that the server has the primary's system identifier and timeline, and that its replication slot there is active.
verify_copy() {
    same_as_primary 'SELECT system_identifier FROM pg_control_system()' 'its system identifier' || return 1
    identifier=$own
    if ! streams "$other_timeline"; then
        echo "$name: does not stream on timeline $other_timeline of $other_primary: ${seen:-nothing}"
        return 1
    fi
    slot=$(query "$other_primary" 5 "SELECT active || ', ' || wal_status FROM pg_replication_slots WHERE slot_name = '$(slot_of "$name")'") || return 1
    case $slot in
        'true, reserved' | 'true, extended') ;;
        *)
            echo "$name: its slot at $other_primary is not in use: ${slot:-there is none}"
            return 1
            ;;
    esac
    echo "$name: system identifier $identifier and timeline $other_timeline as $other_primary, its slot there is active"
}

restored() {
    if [ -e "$lost" ]; then
        echo "$name: its lost data are still there"
        exit 1
    fi
    output=$(is_healthy) || { echo "$output" && exit 1; }
    find_other_primary
    if [ -z "$other_primary" ] || ! query "$other_primary" 2 'SELECT 1' >/dev/null; then
        echo "$output"
        return 0
    fi
    verify_copy || exit 1
}
