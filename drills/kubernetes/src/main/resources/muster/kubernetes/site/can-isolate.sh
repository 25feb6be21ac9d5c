#!/bin/sh
# Checks whether a K3s node can be cut off from the network while Muster keeps its ssh connection. Changes nothing.
#
#   sh can-isolate.sh NODE [PORT SERVER]   exit 0 if it can; else prints the reason, and the exit status tells what to do:
#                                          4 choose another drill, 7 reach the node without a tunnel
#
# PORT and SERVER are given for an agent: the API of a server, by which the scripts of the fault verify their work.
export LC_ALL=C
node=$1

refuse() {
    echo "$node: $2"
    exit "$1"
}

# sudo removes the variable from its children's environment, not from its own.
ssh_client() {
    process=$$
    client=${SSH_CONNECTION:-}
    while [ -z "$client" ] && [ "${process:-0}" -gt 1 ]; do
        client=$(tr '\0' '\n' <"/proc/$process/environ" | sed -n 's/^SSH_CONNECTION=//p')
        process=$(sed 's/^.*) [^ ]* \([0-9]*\) .*/\1/' "/proc/$process/stat")
    done
    echo "${client%% *}"
}

accepts() {
    # shellcheck disable=SC2016 # bash expands them
    timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null
}

command -v ip >/dev/null || refuse 4 "ip is missing; install iproute2"
client=$(ssh_client 2>/dev/null)
[ -n "$client" ] || refuse 7 "it is not accessed by ssh, so Muster could not reach it during the fault"
device=$(ip -o route get "${client%%%*}" 2>/dev/null | sed -n 's/.* dev \([^ ]*\).*/\1/p')
# A tunnel's own packets use the uplink, where the fault drops them. A connection from loopback comes from a relay.
if [ "$device" = lo ] || ip -d -o link show dev "$device" 2>/dev/null |
    grep -Eq ' (link/(none|ipip|gre|gre6|sit|tunnel6|ppp)|tun|wireguard|vxlan|geneve|gretap) '; then
    refuse 7 "ssh arrives through the tunnel $device, which the fault would cut, so Muster could not reach the node"
fi
if [ $# -gt 1 ]; then
    systemctl --quiet is-active k3s-agent || refuse 4 "has no etcd member, and no running unit k3s-agent"
    accepts 127.0.0.1 10250 || refuse 4 "its kubelet does not listen on 127.0.0.1:10250"
    accepts "$3" "$2" || refuse 4 "cannot connect to the API server at $3:$2"
fi
echo "$node: can be isolated"
