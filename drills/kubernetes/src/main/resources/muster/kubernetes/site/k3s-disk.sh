#!/bin/sh
# Fills the file system of a K3s server's etcd database, and frees it again. Refuses if the database shares its file system, because kubelet,
# images and pods would run out of space too. Never deletes a file that etcd wrote.
#
#   sh k3s-disk.sh check NODE ADDRESS DATA       exit 0 if the file system can be filled; else prints why not
#   sh k3s-disk.sh fill NODE ADDRESS DATA        prevents restarts of k3s, takes all space, and writes to etcd until it fails and k3s exits
#   sh k3s-disk.sh full NODE ADDRESS DATA        exit 0 if k3s does not run and its log says that it failed because no space was left
#   sh k3s-disk.sh free NODE ADDRESS DATA        frees the space and starts k3s, if it does not run
#   sh k3s-disk.sh has-space NODE ADDRESS DATA   exit 0 if the filler file is gone and k3s runs
#
# DATA is K3s's data directory. Prints what was done or seen.
set -eu
export LC_ALL=C
scripts=$(cd "$(dirname "$0")" && pwd)
verb=$1 node=$2 address=$3 data=$4
certificates=$data/server/tls/etcd
database=$data/server/db/etcd
filler=$database/muster-filler
# systemd's invocation id of the k3s whose disk was filled: the same log also contains why earlier ones failed.
mark=$database/muster-filled
most_gib=64

server() {
    sh "$scripts/k3s-server.sh" "$1" "$node" "$address" k3s 2379 127.0.0.1/2381
}

available() {
    df --output=avail -B1 "$database" | tail -n 1 | tr -d ' '
}

device() {
    stat -c %d "$1" 2>/dev/null || :
}

# First allocates what is reported free, because some file systems reject a larger request as a whole; then writes single blocks until none is left.
fill_free_space() {
    size=$(stat -c %s "$filler" 2>/dev/null || echo 0)
    free=$(available)
    [ "$free" = 0 ] || fallocate -o "$size" -l "$free" "$filler" 2>/dev/null || :
    if dd if=/dev/zero "of=$filler" bs=4096 count=65536 oflag=append conv=notrunc 2>/dev/null; then
        echo "$node: $(available) bytes are still free" >&2
        exit 1
    fi
}

# ask PATH BODY: prints the response of this node's member.
ask() {
    printf '%s' "$2" | curl --silent --show-error --max-time 3 --cacert "$certificates/server-ca.crt" --cert "$certificates/client.crt" \
        --key "$certificates/client.key" --data-binary @- "https://127.0.0.1:2382/v3/$1" 2>&1 || :
}

# The database file must grow for these writes, unless it has enough free pages; the next round uses those up. The keys are attached to a lease,
# so they expire. Stops at the first rejected write.
force_allocation() {
    lease=$(ask lease/grant '{"TTL":"15"}' | sed -n 's/.*"ID":"\([0-9]*\)".*/\1/p')
    [ -n "$lease" ] || return 0
    # A run of the letter A is base64 for zero bytes.
    value=$(head -c 1398104 /dev/zero | tr '\0' A)
    for number in $(seq 24); do
        key=$(printf %s "/muster/disk-full/$node/$number" | base64 | tr -d '\n')
        answer=$(ask kv/put "{\"key\":\"$key\",\"value\":\"$value\",\"lease\":\"$lease\"}")
        case $answer in
            *'"header"'*) ;;
            *) return 0 ;;
        esac
    done
}

log_excerpt() {
    journalctl "_SYSTEMD_INVOCATION_ID=$(cat "$mark")" --output=cat --no-pager 2>/dev/null |
        grep -o '[^ :"]*: no space left on device' | tail -n 1
}

dies() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        ! server is-down >/dev/null || return 0
        sleep 0.1
    done
    return 1
}

case $verb in
    check)
        command -v curl >/dev/null || { echo "curl is missing on $node" && exit 1; }
        own=$(device "$database")
        for shared in / "$data" "$data/agent" /var/lib/kubelet /var/log; do
            if [ "$(device "$shared")" = "$own" ]; then
                echo "$node: $database shares its file system with $shared, so that kubelet and images would be out of space too, and pods evicted"
                exit 1
            fi
        done
        if [ "$(available)" -gt $((most_gib << 30)) ]; then
            echo "$node: the file system of $database has $(($(available) >> 30)) GiB free; no more than $most_gib are filled"
            exit 1
        fi
        ;;
    fill)
        sh "$0" check "$node" "$address" "$data" >&2
        systemctl show --property=InvocationID --value k3s >"$mark"
        server hold
        rounds=3
        # etcd may have deleted one of its own files meanwhile, which frees space.
        while [ "$rounds" -gt 0 ]; do
            fill_free_space
            force_allocation
            if dies; then
                # The space of the file that etcd wrote last is free again.
                fill_free_space
                echo "$node: $(stat -c %s "$filler") bytes taken, none left; k3s died, and is held down"
                exit 0
            fi
            rounds=$((rounds - 1))
        done
        echo "$node: has no space left and still runs: ${answer:-no answer}" >&2
        exit 1
        ;;
    full)
        [ -s "$mark" ] || { echo "$node: its file system was not filled, $(available) bytes are free" && exit 1; }
        gone=$(server is-down) || { echo "$gone" && exit 1; }
        output=$(log_excerpt)
        [ -n "$output" ] || { echo "$node: no process, but its log does not say that space ran out" && exit 1; }
        [ "$(available)" -lt 1048576 ] || { echo "$node: no process, but $(available) bytes are free" && exit 1; }
        echo "$node: no process, and its log says: $output"
        ;;
    free)
        # If the files cannot be deleted, has-space reports it.
        rm -f "$filler" "$mark" || :
        server start
        ;;
    has-space)
        [ ! -e "$filler" ] || { echo "$node: $(stat -c %s "$filler") bytes are still taken" && exit 1; }
        state=$(server runs) || { echo "$state" && exit 1; }
        echo "$state, its disk has space"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
