#!/bin/sh
# Prints the space on the volumes of a running PostgreSQL server. Finds the server by one of its processes, so that it may run in a container.
#
#   sh free-space.sh PROCESS PORT STARTED      the process as the server knows it; the server's port, and its start in seconds since 1970
#
# Prints a line for data, wal and each tablespace: USE DEVICE FREE_BLOCKS BLOCKS BLOCK_SIZE FREE_INODES INODES. Exits with 1 if this machine has
# no such server, or if this user may not see its files. Creates no file.
set -eu
export LC_ALL=C

# An absolute link leads to a path in the server's own mount namespace.
volume() {
    path=$process/cwd/$2
    target=$(readlink "$path") || target=
    case $target in /*) path=$process/root$target ;; esac
    echo "$1 $(stat -c %d "$path/") $(stat -f -c '%a %b %S %d %c' "$path/")"
}

candidates=$(grep -lE "^NSpid:.*[[:space:]]$1\$" /proc/[0-9]*/status 2>/dev/null) || :
for status in $candidates; do
    process=${status%/status}
    { read -r _ && read -r _ && read -r started && read -r port; } 2>/dev/null <"$process/cwd/postmaster.pid" || continue
    case $started in '' | *[!0-9]*) continue ;; esac
    # The server takes its start time after it has written this file and allocated its memory.
    if [ "$port" = "$2" ] && [ "$started" -le "$3" ] && [ "$started" -ge $(($3 - 120)) ]; then
        volume wal pg_wal
        volume data base
        for link in "$process"/cwd/pg_tblspc/*; do
            [ ! -L "$link" ] || volume tablespace "pg_tblspc/${link##*/}"
        done
        exit 0
    fi
done
exit 1
