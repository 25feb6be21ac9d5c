#!/bin/sh
# Checks whether a K3s server could rejoin the cluster without its data. Changes nothing.
#
#   sh can-rejoin.sh NODE ADDRESS DATA URL    exit 0 if it could; else prints the reason, and the exit status tells what to do:
#                                             3 install a curl that supports HTTP/2, 4 choose another drill, 6 configure another server to join
#
# DATA is K3s's data directory, URL the server that it would join.
export LC_ALL=C
node=$1 address=$2 data=$3 url=$4
command -v curl >/dev/null || { echo "curl is missing on $node" && exit 3; }
curl --version | grep -q HTTP2 || { echo "the curl of $node does not support HTTP/2" && exit 3; }
if mountpoint -q "$data/server/db/etcd"; then
    echo "$node: $data/server/db/etcd is a mount point, and cannot be moved aside"
    exit 4
fi
place=${url#https://}
place=${place%%/*}
host=${place%:*}
port=${place##*:}
[ "$port" != "$host" ] || port=443
case $host in
    "$address" | "$node" | localhost | 127.*)
        echo "$node: without its data it would join itself: its settings say server: $url"
        exit 6
        ;;
esac
if ! response=$(timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$host" "$port" 2>&1); then
    echo "$node: the server that it would join, $url, cannot be reached from there: ${response##*: }"
    exit 6
fi
echo "$node: would join $url"
