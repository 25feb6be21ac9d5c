#!/bin/sh
# Checks whether a K3s server could rejoin the cluster without its data; its configuration decides that. Changes nothing.
#
#   sh can-rejoin.sh NODE ADDRESS DATA     exit 0 if it could; else prints the reason, and the exit status tells what to do:
#                                     3 install a curl that supports HTTP/2, 4 choose another drill, 5 configure a server to join,
#                                     6 configure another server to join
#
# DATA is K3s's data directory. The script reads the same sources as K3s (docs.k3s.io, Configuration file; k3s server --server, K3S_URL).
export LC_ALL=C
node=$1 address=$2 data=$3
command -v curl >/dev/null || { echo "curl is missing on $node" && exit 3; }
curl --version | grep -q HTTP2 || { echo "the curl of $node does not support HTTP/2" && exit 3; }
if mountpoint -q "$data/server/db/etcd"; then
    echo "$node: $data/server/db/etcd is a mount point, and cannot be moved aside"
    exit 4
fi
url=$({
    cat /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml 2>/dev/null |
        sed -n "s/^ *[\"']\{0,1\}server[\"']\{0,1\} *: *[\"']\{0,1\}\(https:[^\"' ]*\).*/\1/p"
    {
        systemctl show --property=ExecStart --value k3s
        cat /etc/systemd/system/k3s.service.env /etc/default/k3s /etc/sysconfig/k3s 2>/dev/null
    } | sed -n "s/.*K3S_URL=[\"']\{0,1\}\(https:[^\"' ]*\).*/\1/p; s/.*\(--server\|-s\)[= \"']*\(https:[^\"' ;]*\).*/\2/p"
} | tail -n 1)
if [ -z "$url" ]; then
    echo "$node: without its data it would start a new cluster: its settings name no server to join"
    exit 5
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
