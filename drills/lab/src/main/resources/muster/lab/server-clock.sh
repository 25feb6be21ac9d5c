# Sourced by server.sh: the clock of one server. A lab that was created with adjustable clocks starts its servers with libfaketime, which reads
# the clock's offset from a file once per second.

clock=$lab/$name/clock

# Prints the environment variables for a server's start, one per line.
clock_environment() {
    [ -n "$faketime" ] || return 0
    [ -e "$clock" ] || set_clock 0
    printf '%s\n' "LD_PRELOAD=$faketime" "FAKETIME_TIMESTAMP_FILE=$clock" FAKETIME_CACHE_DURATION=1 FAKETIME_DONT_FAKE_MONOTONIC=1
}

# Overwrites the file in place with text of a fixed length, so that the clock can be corrected on a full disk, too.
set_clock() {
    printf '%+012d\n' "$1" 1<>"$clock"
}

shift_clock() {
    require_process
    set_clock "$1"
    echo "$name: clock shifted by $1 s"
}

# has_offset SECONDS: exit 0 if the server's clock differs from its node's by that much, within 2 s. A new session has the time that its postmaster read
# last, or reads it again if that is more than a second old. The script waits with sleep, not pg_sleep: that uses the shifted clock, and would sleep
# for the whole offset after the clock is set back.
has_offset() {
    sleep 1.1
    answer=$(query "$name" 4 "SELECT extract(epoch FROM clock_timestamp())::bigint") || {
        echo "$name: does not report its time: $answer"
        exit 1
    }
    difference=$((answer - $(date +%s)))
    [ "$difference" -ge $(($1 - 2)) ] && [ "$difference" -le $(($1 + 2)) ]
}

is_clock_shifted() {
    if ! has_offset "$1"; then
        echo "$name: its clock is $difference s off its node's"
        exit 1
    fi
    echo "$name: its clock is $difference s off its node's"
}

reset_clock() {
    set_clock 0
    echo "$name: clock reset to the time of its node"
}

is_clock_reset() {
    if ! has_offset 0; then
        echo "$name: its clock is $difference s off its node's"
        exit 1
    fi
    is_healthy
}
