#!/bin/sh
# Simulates the loss of one K3s server's disk: moves its etcd data away and later back, unless the cluster was rebuilt without it. Runs on that
# server's node and needs no other member and no running Muster.
#
#   sh lost-disk.sh check NODE ADDRESS DATA      exit 0 if this is possible; else prints why not, and exits with 3 (install
#                                                curl) or 4 (choose another drill). Changes nothing
#   sh lost-disk.sh lose NODE ADDRESS DATA       kills k3s (SIGKILL), prevents restarts, and moves the database away
#   sh lost-disk.sh lost NODE ADDRESS DATA       exit 0 if that database is gone: no process and no data, or k3s runs with another one
#   sh lost-disk.sh restore NODE ADDRESS DATA    moves the database back and starts k3s
#   sh lost-disk.sh is-clean NODE ADDRESS DATA   exit 0 if nothing is left to recover here
#
# DATA is K3s's data directory. restore is idempotent. Prints what was done or seen.
#
# restore does nothing on a server that is reserved for a quorum recovery. Once another server is reset, it forms a new cluster that continues from
# the same history. An old member that came back would vote in the old cluster and accept writes that the new cluster never sees. A recovery
# therefore reserves every server, in a file on its disk, before it resets any. It releases a server only after it has moved the old data aside
# (recover.sh, aside) or was cancelled (drop). So restore finds the data only if nothing was reset. The node's guard runs both, one at a time.
set -eu
export LC_ALL=C
scripts=$(cd "$(dirname "$0")" && pwd)
verb=$1 node=$2 address=$3 data=$4
database=$data/server/db/etcd
away=$data/server/db/muster-away
reservation=/var/lib/muster/recovery
# Keeps k3s stopped after a reboot too: without data, the first server would start an empty cluster.
no_data=/etc/systemd/system/k3s.service.d/muster-no-data.conf

server() {
    sh "$scripts/k3s-server.sh" "$1" "$node" "$address" k3s 2379 127.0.0.1/2381
}

is_reserved() {
    [ -s "$reservation" ] || return 1
    echo "$node: is reserved for the recovery $(cat "$reservation"), so its old data is not restored; continue with muster recover etcd"
}

case $verb in
    check)
        command -v curl >/dev/null || { echo "curl is missing on $node" && exit 3; }
        if mountpoint -q "$database"; then
            echo "$node: $database is a mount point, and cannot be moved away"
            exit 4
        fi
        ;;
    lose)
        if [ ! -d "$database" ] || [ -e "$away/etcd" ] || [ -s "$reservation" ]; then
            echo "$node: has no etcd data, or they were moved away before: nothing was done to it" >&2
            exit 1
        fi
        [ "$(systemctl show --property=MainPID --value k3s)" != 0 ] || { echo "$node: k3s does not run: nothing was done to it" >&2 && exit 1; }
        mkdir -p -m 700 "$away"
        mkdir -p "${no_data%/*}"
        printf '[Unit]\nConditionPathExists=!%s\n' "$no_data" >"$no_data"
        sync "$data/server/db" "$no_data" "${no_data%/*}" /etc/systemd/system
        server kill
        while ! server is-down >/dev/null; do sleep 0.05; done
        mv "$database" "$away/etcd"
        sync "$away" "$data/server/db"
        echo "$node: its data is moved to $away"
        ;;
    lost)
        [ -d "$away" ] || { echo "$node: has its data" && exit 1; }
        if [ -e "$database" ]; then
            [ ! -e "$away/etcd" ] || { echo "$node: was started without its data" && exit 1; }
            echo "$node: its data stays away; it runs with what it fetched from another server"
        else
            response=$(server is-down) || { echo "$response" && exit 1; }
            echo "$response; no database"
        fi
        ;;
    restore)
        ! is_reserved || exit 0
        if [ -e "$away/etcd" ]; then
            [ ! -e "$database" ] || { echo "$node: has new data in $database beside its old ones in $away/etcd" >&2 && exit 1; }
            mv "$away/etcd" "$database"
            sync "$away" "$data/server/db"
        fi
        [ ! -d "$away" ] || rmdir "$away"
        if [ -e "$no_data" ]; then
            # After a reboot, only this record shows that it was Muster that kept the server stopped.
            (: >/run/muster-down-k3s) 2>/dev/null || :
            rm -f "$no_data"
            rmdir "${no_data%/*}" 2>/dev/null || :
            systemctl daemon-reload || :
        fi
        server start
        ;;
    is-clean)
        ! is_reserved || exit 0
        [ ! -e "$away" ] || { echo "$node: its data is still away, in $away" && exit 1; }
        [ ! -e "$no_data" ] || { echo "$node: k3s is held down by $no_data" && exit 1; }
        server runs
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
