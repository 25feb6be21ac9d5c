#!/bin/sh
# Fills the space quota of a K3s cluster's etcd through the member of this node, and frees it again: sh k3s-quota.sh VERB NODE DATA PEER...
# etcd-quota.sh, in the same directory, has the verbs, except this one:
#
#   check   exit 0 if the quota can be filled within seconds; else prints why not
#
# DATA is K3s's data directory, PEER the address of another member. K3s serves etcd's JSON gateway on a loopback port only, so the other members
# are defragmented by gRPC at their client addresses. Needs a curl with HTTP/2.
set -eu
export LC_ALL=C
verb=$1 name=$2 certificates=$3/server/tls/etcd
shift 3
peers=$*
limit=5

encode() {
    printf %s "$1" | base64 | tr -d '\n'
}

call() {
    curl --silent --show-error --max-time "$limit" --cacert "$certificates/server-ca.crt" \
        --cert "$certificates/client.crt" --key "$certificates/client.key" "$@" 2>&1
}

ask_member() {
    printf '%s' "$2" | call --data-binary @- "https://127.0.0.1:2382/v3/$1" || :
}

# defragment_peer ADDRESS: a gRPC call with an empty message; its status follows the response as a trailer.
defragment_peer() {
    response=$(printf '\000\000\000\000\000' | call --http2 --dump-header - --output /dev/null --data-binary @- \
        --header 'content-type: application/grpc' --header 'te: trailers' \
        "https://$1:2379/etcdserverpb.Maintenance/Defragment" | tr -d '\r' | grep -i '^grpc-status\|^curl' || :)
    case $response in
        *'rpc-status: 0') ;;
        # K3s defragments a member's database when it starts; some versions only one above 100 MB (k3s-io/k3s, pkg/etcd).
        'curl: (7)'*) echo "$name: the member at $1 is down, and was not defragmented" ;;
        *) echo "$name: the member at $1 was not defragmented: ${response:-no answer}" >&2 && exit 1 ;;
    esac
}

defragment_others() {
    for peer in $peers; do defragment_peer "$peer"; done
}

number_of() {
    printf '%s\n' "$2" | sed -n "s/.*\"$1\":\"\([0-9]*\)\".*/\1/p"
}

quota() {
    bash -c 'exec 3<>/dev/tcp/127.0.0.1/2381; printf "GET /metrics HTTP/1.0\r\n\r\n" >&3; cat <&3' 2>/dev/null |
        awk '$1 == "etcd_server_quota_backend_bytes" { printf "%.0f", $2 }'
}

# K3s exits when its controllers cannot renew their leases, 10 s after the last write (client-go's RenewDeadline), and systemd restarts it 5 s
# later. The member may therefore be restarting when the quota is freed.
await_member() {
    rounds=160
    until ask_member maintenance/status '{}' | grep -q '"header"'; do
        rounds=$((rounds - 1))
        [ "$rounds" -gt 0 ] || break
        sleep 0.25
    done
}

if [ "$verb" = check ]; then
    command -v curl >/dev/null || { echo "curl is missing on $name" && exit 1; }
    curl --version | grep -q HTTP2 || { echo "the curl of $name does not support HTTP/2" && exit 1; }
    bytes=$(quota)
    used=$(number_of dbSize "$(ask_member maintenance/status '{}')")
    if [ -z "$bytes" ] || [ -z "$used" ]; then
        echo "etcd on $name does not report its quota"
        exit 1
    fi
    room=$((bytes - used))
    if [ "$room" -gt "$((200 << 20))" ]; then
        echo "etcd's quota has $((room >> 20)) MiB to spare, more than can be filled within seconds"
        exit 1
    fi
    exit 0
fi
. "$(dirname "$0")/etcd-quota.sh"
