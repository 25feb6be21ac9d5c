#!/bin/sh
# Fills the file system that holds the data of one etcd member or PostgreSQL server of the lab, and frees it again. Refuses if the server has no
# file system of its own. Never deletes a file that the server wrote, least of all its write-ahead log.
#
#   sh disk.sh fill NAME        takes all free space, then makes the server write until it crashes
#   sh disk.sh full NAME        exit 0 if the server does not run and its log says that it failed because no space was left
#   sh disk.sh free NAME        frees the space and starts the server, if it does not run
#   sh disk.sh has-space NAME   exit 0 if the filler file is gone and the server is healthy
#
# Prints what was done or seen.
set -eu
export LC_ALL=C
lab=$(cd "$(dirname "$0")" && pwd)
verb=$1
name=$2
. "$lab/settings"
disk=$lab/$name/disk
log=$lab/$name/log
filler=$disk/muster-filler
# The log's length when the disk was filled: earlier lines have nothing to do with this fault.
mark=$lab/$name/filled-at

case $name in
    m*) . "$lab/disk-etcd.sh" ;;
    p*) . "$lab/disk-postgres.sh" ;;
esac

available() {
    df --output=avail -B1 "$disk" | tail -n 1 | tr -d ' '
}

# Allocates whole extents first, then writes single blocks until no space is left. The file system's size limits both.
fill_free_space() {
    size=$(stat -c %s "$filler" 2>/dev/null || echo 0)
    fallocate -o "$size" -l "$(($(available) + 4096))" "$filler" 2>/dev/null || :
    if dd if=/dev/zero "of=$filler" bs=4096 count=$((disk_mib * 256)) oflag=append conv=notrunc 2>/dev/null; then
        echo "$name: $(available) bytes are still free" >&2
        exit 1
    fi
}

dies_within() {
    give_up=$(($(date +%s) + $1))
    while ! is_down >/dev/null; do
        [ "$(date +%s)" -le "$give_up" ] || return 1
        sleep 0.05
    done
}

case $verb in
    fill)
        if ! mountpoint -q "$disk"; then
            echo "$name: has no separate file system, so nothing was filled" >&2
            exit 1
        fi
        require_fillable
        stat -c %s "$log" >"$mark"
        until=$(($(date +%s) + 20))
        # The server may delete one of its own files meanwhile, or be in a crash recovery that will fail.
        while [ "$(date +%s)" -lt "$until" ]; do
            fill_free_space
            answer=$(force_allocation 2>&1 || :)
            if dies_within 1; then
                # The space of the file that the server wrote last is free again.
                fill_free_space
                echo "$name: $(stat -c %s "$filler") bytes taken, none left; it died"
                exit 0
            fi
            admit_clients
        done
        echo "$name: has no space left and still runs: ${answer:-no answer}" >&2
        exit 1
        ;;
    full)
        if [ ! -e "$mark" ]; then
            echo "$name: its file system was not filled, $(available) bytes are free"
            exit 1
        fi
        gone=$(is_down) || { echo "$gone" && exit 1; }
        output=$(tail -c "+$(($(cat "$mark") + 1))" "$log" | log_excerpt)
        if [ -z "$output" ]; then
            echo "$name: no process, but its log does not say that space ran out"
            exit 1
        fi
        if [ "$(available)" -ge 1048576 ]; then
            echo "$name: no process, but $(available) bytes are free"
            exit 1
        fi
        echo "$name: no process, and its log says: $output"
        ;;
    free)
        # If the files cannot be deleted, has-space reports it.
        rm -f "$filler" "$mark" || :
        restart_member
        ;;
    has-space)
        if [ -e "$filler" ]; then
            echo "$name: $(stat -c %s "$filler") bytes are still taken"
            exit 1
        fi
        state=$(is_healthy) || { echo "$state" && exit 1; }
        echo "$state, its disk has space"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
