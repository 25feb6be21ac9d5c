#!/bin/sh
# Installs and removes nftables packet filters on one node, in the network namespace of the affected member.
#
#   sh filter.sh VERB NAME TABLE SIDE DIRECTION EFFECT REACH BETWEEN SERVES PEER=ADDRESS...
#
#   VERB       inject    creates the table in one transaction; fails if it already exists
#              injected  exit 0 if connections that must fail do fail
#              delete    deletes only this table and the queue that it feeds; does nothing if the table does not exist
#              open      exit 0 if the table does not exist and connections that failed succeed again
#   NAME       the member
#   SIDE       peers, clients or both; or all: all traffic between this node and other machines, including forwarded pod traffic,
#              except the SSH port over which this script runs
#   DIRECTION  in, out or both: which packets, as seen from this node
#   EFFECT     drop; drop-PERCENT drops that share of packets at random; delay-LATENCY-JITTER delays packets, both values in milliseconds
#   REACH      any (every remote address) or named (only the peers listed)
#   BETWEEN    the peer port; SERVES is the client port. If both are the same port, as in PostgreSQL, the filter distinguishes peers from
#              clients by address
#   PEER       the members to which the script connects to verify the filter
#
# With MUSTER_DATAGRAMS=yes, the members talk UDP on the peer port: the filter also applies to that, and jitter reorders the packets.
#
# The script neither reads nor changes other nftables rules: it creates and deletes its own table as a whole, by name. Loopback traffic is
# not filtered, so local health checks of the member still work. Prints what was done or seen.
set -eu
export LC_ALL=C
verb=$1 name=$2 table=$3 side=$4 direction=$5 effect=$6 reach=$7 peer_port=$8 client_port=$9
shift 9

# Delayed packets get this priority, which is also the class of their queue (tc-htb(8)).
class=4d75:2
statement=drop what=dropped share='' delay=''
case $effect in
    drop) ;;
    drop-*) share="numgen random mod 100 < ${effect#drop-}" ;;
    delay-*)
        statement="meta priority set $class" what='held back' delay=${effect#delay-}
        latency=${delay%-*} jitter=${delay#*-}
        ;;
esac

list_of_peers() {
    separator=
    for peer; do
        # nft has no quoting: a string that is not an address could inject another rule.
        case ${peer#*=} in '' | *[!0-9A-Fa-f.:]*) echo "$name: ${peer#*=} is not an IP address" >&2 && exit 64 ;; esac
        printf '%s%s' "$separator" "${peer#*=}"
        separator=', '
    done
}

# rule CHAIN DEVICE END MATCH...: prints one rule; END is the nft keyword for the remote address in this chain (saddr or daddr).
rule() {
    chain=$1 device=$2 end=$3
    shift 3
    shared=no
    [ "$peer_port" != "$client_port" ] || shared=yes
    case $reach,$side,$shared in
        named,*,* | any,peers,yes) address_match="ip $end { $peers }" ;;
        any,clients,yes) address_match="ip $end != { $peers }" ;;
        *) address_match= ;;
    esac
    echo "add rule inet $table $chain $device != \"lo\" $address_match $* $share counter $statement"
}

# Either member may have opened a peer connection; a client connection is always opened by the client.
rules() {
    chain=$1 device=$2 end=$3 own=$4 others=$5
    case $side in peers | both)
        rule "$chain" "$device" "$end" tcp "$own" "$peer_port"
        rule "$chain" "$device" "$end" tcp "$others" "$peer_port"
        [ -z "${MUSTER_DATAGRAMS:-}" ] || rule "$chain" "$device" "$end" udp dport "$peer_port"
        ;;
    esac
    case $side in clients | both)
        rule "$chain" "$device" "$end" tcp "$own" "$client_port"
        ;;
    esac
}

# The network devices that lead to the peers and, unless SIDE is peers, the default routes. Pod tunnels send their packets through these too.
uplink_devices() {
    {
        for peer; do ip -o route get "${peer#*=}"; done
        if [ "$side" != peers ]; then
            ip -o route show default
            ip -o -6 route show default
        fi
    } 2>/dev/null | sed -n 's/.* dev \([^ ]*\).*/\1/p' | grep -vx lo | sort -u
}

# Prints the port of the SSH connection that runs this script. sudo removes the variable from its children's environment, not from its own.
access_port() {
    process=$$
    while [ "${process:-0}" -gt 1 ]; do
        port=$(tr '\0' '\n' <"/proc/$process/environ" 2>/dev/null | sed -n 's/^SSH_CONNECTION=.* \([0-9]*\)$/\1/p')
        [ -z "$port" ] || break
        process=$(sed 's/^.*) [^ ]* \([0-9]*\) .*/\1/' "/proc/$process/stat" 2>/dev/null)
    done
    echo "$port"
}

whole_node() {
    port=$(access_port)
    if [ -z "$port" ]; then
        echo "$name: is not accessed by ssh, so Muster could not reach it during the fault" >&2
        return 1
    fi
    devices=$(uplink_devices "$@")
    if [ -z "$devices" ]; then
        echo "$name: no device leads to another machine" >&2
        return 1
    fi
    echo "create table inet $table"
    echo "add chain inet $table arriving { type filter hook input priority -10 ; policy accept ; }"
    echo "add chain inet $table leaving { type filter hook output priority -10 ; policy accept ; }"
    echo "add chain inet $table passing { type filter hook forward priority -10 ; policy accept ; }"
    for device in $devices; do
        echo "add rule inet $table arriving iifname \"$device\" tcp dport $port accept"
        echo "add rule inet $table arriving iifname \"$device\" counter drop"
        echo "add rule inet $table leaving oifname \"$device\" tcp sport $port accept"
        echo "add rule inet $table leaving oifname \"$device\" counter drop"
        echo "add rule inet $table passing iifname \"$device\" counter drop"
        echo "add rule inet $table passing oifname \"$device\" counter drop"
    done
}

transaction() {
    echo "create table inet $table"
    echo "add chain inet $table arriving { type filter hook input priority -10 ; policy accept ; }"
    echo "add chain inet $table leaving { type filter hook output priority -10 ; policy accept ; }"
    case $direction in in | both) rules arriving iifname saddr dport sport ;; esac
    case $direction in out | both) rules leaving oifname daddr sport dport ;; esac
}

table_exists() {
    tables=$(nft list tables inet)
    printf '%s\n' "$tables" | grep -qxF "table inet $table"
}

other_delays() {
    nft list tables inet | sed -n 's/^table inet muster_delay_/&/p' | grep -vxF "table inet $table" || :
}

# Prints the devices that currently delay packets.
queues() {
    tc qdisc show | sed -n "s/^qdisc htb ${class%:*}: dev \([^ ]*\) root .*/\1/p"
    ! ip link show muster0 >/dev/null 2>&1 || echo muster0
}

# make_queues PEER...: delays packets of the class; all others leave at once.
make_queues() {
    if [ -n "$(other_delays)$(queues)" ]; then
        echo "$name: packets are held back here already" >&2
        return 1
    fi
    devices=$(uplink_devices "$@")
    if ! unshare --net tc qdisc add dev lo root netem delay 1ms 2>/dev/null; then
        queue_without_netem "$devices"
        return
    fi
    for device in $devices; do
        # The kernel's default queue has handle 0, and the kernel restores it when ours is deleted.
        found=$(tc qdisc show dev "$device" root)
        case $found in
            "qdisc "*" 0: "*) ;;
            *) echo "$name: $device already has a custom qdisc: $found" >&2 && return 1 ;;
        esac
    done
    for device in $devices; do
        tc qdisc add dev "$device" root handle "${class%:*}:" htb
        tc class add dev "$device" parent "${class%:*}:" classid "$class" htb rate 100gbit burst 10mb cburst 10mb quantum 60000
        # Without a rate, jitter would reorder packets (tc-netem(8)).
        rate=100gbit
        [ -z "${MUSTER_DATAGRAMS:-}" ] || rate=
        tc qdisc add dev "$device" parent "$class" netem limit 100000 delay "${latency}ms" "${jitter}ms" ${rate:+rate "$rate"}
    done
}

# For kernels without netem, the lab has a program that delays packets. It exits when its device is deleted.
queue_without_netem() {
    ip link add muster0 type veth peer name muster1
    ip link set muster0 up
    ip link set muster1 up
    perl "${0%/*}/delay-packets.pl" muster1 "$1" "$latency" "$jitter" </dev/null >/dev/null
    nft -f - <<END
create table netdev $table
add chain netdev $table leaving { type filter hook egress device "$1" priority 0 ; policy accept ; }
add rule netdev $table leaving meta priority $class fwd to "muster0"
END
}

# First stops new packets from entering the queues, then waits until the queued ones have left.
delete_queues() {
    [ -z "$(other_delays)" ] || return 0
    ! nft list table netdev "$table" >/dev/null 2>&1 || nft delete table netdev "$table"
    used=$(queues)
    [ -z "$used" ] || sleep "$(printf '%d.%03d' $(((latency + jitter) / 1000)) $(((latency + jitter) % 1000)))"
    for device in $used; do
        case $device in
            muster0) ip link delete muster0 ;;
            *) tc qdisc delete dev "$device" root ;;
        esac
    done
}

# shortest_round_trip PEER...: the shortest of three to each peer, as "MILLISECONDS PEER". An accepted or refused connection takes one round trip.
shortest_round_trip() {
    tries='1 2 3'
    # All nodes of a program may be slow at once, by most of a second each, and one round trip has to do.
    if [ -n "${MUSTER_DATAGRAMS:-}" ]; then tries=1 && set -- "$1"; fi
    {
        for peer; do
            timeout 4 bash -c '
                now() { local time=${EPOCHREALTIME:-$(date +%s.%6N)}; echo "${time/./}"; }
                for try in $3; do
                    begun=$(now)
                    (exec 3<>"/dev/tcp/$0/$1") 2>/dev/null
                    echo "$((($(now) - begun) / 1000)) $2"
                done' "${peer#*=}" "$peer_port" "${peer%%=*}" "$tries" &
        done
        wait
    } | sort -n | head -n 1
}

packet_count() {
    nft list table inet "$table" | sed -n 's/.* counter packets \([0-9]*\) .*/\1/p' | awk '{ n += $1 } END { print n + 0 }'
}

# Prints "heard PEER" for each peer that accepts or refuses a connection, and "silent PEER" for each that times out.
try_peers() {
    tries=
    for peer; do
        {
            response=0
            timeout "$timeout_seconds" bash -c 'exec 3<>"/dev/tcp/$0/$1"' "${peer#*=}" "$peer_port" 2>/dev/null || response=$?
            if [ "$response" = 124 ]; then echo "silent ${peer%%=*}"; else echo "heard ${peer%%=*}"; fi
        } &
        tries="$tries $!"
    done
    for try in $tries; do wait "$try"; done
}

peers_with() {
    printf '%s\n' "$outcomes" | sed -n "s/^$1 //p" | sort | tr '\n' ' ' | sed 's/ $//; s/ /, /g'
}

case $verb in
    inject)
        peers=$(list_of_peers "$@")
        case $side in
            all) rules=$(whole_node "$@") ;;
            *) rules=$(transaction) ;;
        esac
        [ -z "$delay" ] || make_queues "$@"
        printf '%s\n' "$rules" | nft -f -
        echo "$name: table inet $table: $effect ($side, $direction)"
        ;;
    injected)
        if ! table_exists; then
            echo "$name: there is no table inet $table"
            exit 1
        fi
        seen=
        if [ -n "$delay" ] && [ "$side" != clients ]; then
            shortest=$(shortest_round_trip "$@")
            if [ -z "$shortest" ]; then
                echo "$name: no peer answers on port $peer_port"
                exit 1
            fi
            seen="a round trip to ${shortest#* } takes ${shortest% *} ms, "
            if [ "${shortest% *}" -lt $((latency - jitter)) ]; then
                echo "$name: ${seen}which is less than $latency ms"
                exit 1
            fi
        elif [ "$side" != clients ]; then
            timeout_seconds=0.4
            outcomes=$(try_peers "$@")
            heard=$(peers_with heard)
            if [ -n "$heard" ] && [ -z "$share" ]; then
                echo "$name: can still connect to $heard on port $peer_port"
                exit 1
            fi
            [ -n "$share" ] || seen="no connection to $(peers_with silent) on port $peer_port, "
        fi
        packets=$(packet_count)
        if [ "$packets" = 0 ]; then
            echo "$name: nothing was $what yet"
            exit 1
        fi
        echo "$name: ${seen}$packets packets $what"
        ;;
    delete)
        if [ -n "$delay" ]; then
            ! table_exists || nft flush table inet "$table"
            delete_queues
        fi
        if ! table_exists; then
            echo "$name: no table inet $table, nothing to delete"
            exit 0
        fi
        nft delete table inet "$table"
        echo "$name: table inet $table deleted"
        ;;
    open)
        if table_exists; then
            echo "$name: table inet $table is there, $(packet_count) packets $what"
            exit 1
        fi
        if [ -n "$delay" ] && [ -z "$(other_delays)" ] && [ -n "$(queues)" ]; then
            echo "$name: packets are still held back on $(queues | paste -sd ' ' -)"
            exit 1
        fi
        path=
        if [ "$side" != clients ]; then
            timeout_seconds=1
            # A delay has cut off no peer, and trying all of them from each of 25 nodes starts 1800 processes.
            [ -z "$delay" ] || [ -z "${MUSTER_DATAGRAMS:-}" ] || set -- "$1"
            outcomes=$(try_peers "$@")
            # One reachable peer is enough: the others may have filters of their own that are removed later.
            if [ -z "$(peers_with heard)" ]; then
                echo "$name: no filter, but no connection to $(peers_with silent) on port $peer_port"
                exit 1
            fi
            path=", a peer is reached on port $peer_port"
        fi
        echo "$name: no filter$path"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
