#!/bin/sh
# Deletes the etcd data of one K3s server, and replaces its member by an empty one. Runs on that server's node and calls the other members by
# gRPC at their client addresses. Needs a quorum of them, and no running Muster.
#
#   sh k3s-member.sh direct NODE ADDRESS DATA VARIABLE=VALUE...   adds variables to k3s's environment until rejoin-and-clean: where to join, and how
#   sh k3s-member.sh lose NODE ADDRESS DATA PEER...               kills k3s (SIGKILL), prevents restarts, and moves the database aside
#   sh k3s-member.sh lost NODE ADDRESS DATA PEER...               exit 0 if the member is gone: no process and no data, or another member id runs
#   sh k3s-member.sh replace NODE ADDRESS DATA PEER...            removes the lost member; starts k3s, which joins as a learner and is promoted by K3s
#   sh k3s-member.sh rejoin-and-clean NODE ADDRESS DATA PEER...   completes an unfinished replace, then deletes the lost data
#   sh k3s-member.sh is-voter NODE ADDRESS DATA PEER...           exit 0 if k3s runs, may restart, is a voter, and no lost data is left
#
# DATA is K3s's data directory, PEER the address of another member. Without data, K3s joins the server that its settings name
# (docs.k3s.io, k3s server --server). replace and rejoin-and-clean are idempotent; only one of them runs at a time. Prints what was done or seen.
set -eu
export LC_ALL=C
scripts=$(cd "$(dirname "$0")" && pwd)
verb=$1 node=$2 address=$3 data=$4
shift 4
peers=$*
certificates=$data/server/tls/etcd
database=$data/server/db/etcd
lost=$data/server/db/muster-lost
# Both survive a reboot, after which the first server would otherwise start an empty cluster.
variables=/var/lib/muster/join.env
drop_in=/etc/systemd/system/k3s.service.d/zz-muster-join.conf
# K3s checks learners for promotion every 15 s (k3s-io/k3s, pkg/etcd).
patience_seconds=50
. "$scripts/grpc.sh"

server() {
    sh "$scripts/k3s-server.sh" "$1" "$node" "$address" k3s 2379 127.0.0.1/2381
}

uptime_centiseconds() {
    read -r up _ </proc/uptime
    echo $((${up%.*} * 100 + 1${up#*.} - 100))
}

# Prints the id of this node's running member in hexadecimal; empty if none responds.
own_id() {
    response=$(printf '{}' | curl --silent --show-error --max-time 3 --cacert "$certificates/server-ca.crt" --cert "$certificates/client.crt" \
        --key "$certificates/client.key" --data-binary @- https://127.0.0.1:2382/v3/maintenance/status 2>/dev/null |
        sed -n 's/.*"member_id":"\([0-9]*\)".*/\1/p')
    [ -z "$response" ] || printf '%x\n' "$response"
}

lost_id() {
    cat "$lost/id"
}

# Sets all to the cluster's members and entry to the one at this node's address, or to nothing. The read is linearizable, so never stale.
read_member() {
    for peer in $peers; do
        if rpc "$peer" Cluster/MemberList '\010\001'; then
            all=$(decode_members)
            entry=$(printf '%s\n' "$all" | grep -F " https://$address:2380" || :)
            entry_id=
            [ -z "$entry" ] || entry_id=$(hex "${entry%% *}")
            return 0
        fi
    done
    return 1
}

is_learner() {
    case $entry in
        *' true '*) return 0 ;;
        *) return 1 ;;
    esac
}

retry_or_fail() {
    if [ "$(uptime_centiseconds)" -ge "$give_up" ]; then
        echo "$node: $1: ${response:-no answer}" >&2
        exit 1
    fi
    sleep 0.3
}

describe_quorum() {
    voters=$(printf '%s\n' "$all" | grep -c ' false ' || :)
    needed=$((voters / 2 + 1))
    echo "$voters voters, quorum $needed, tolerates $((voters - needed)) more"
}

remove() {
    until read_member && [ "$entry_id" != "$(lost_id)" ]; do
        for peer in $peers; do
            [ -z "${entry:-}" ] || ! rpc "$peer" Cluster/MemberRemove "\\010${entry%% *}" || break
        done
        retry_or_fail "its lost member cannot be removed"
    done
    echo "$node: $(lost_id) was removed from the cluster; $(describe_quorum)"
}

join() {
    started=$(server start 8>&-) || exit 1
    until read_member && [ -n "$entry" ] && [ "$(own_id)" = "$entry_id" ]; do retry_or_fail "k3s runs, but has not joined as a new member"; done
    echo "$started, as $entry_id"
}

promoted() {
    until read_member && [ -n "$entry" ] && ! is_learner; do retry_or_fail "it stays a learner"; done
    echo "$node: $entry_id is a voter; $(describe_quorum)"
}

# Runs the steps in order and prints how long each took.
all_steps() {
    give_up=$(($(uptime_centiseconds) + patience_seconds * 100))
    for step in remove join promoted; do
        from=$(uptime_centiseconds)
        output=$("$step") || exit 1
        took=$(($(uptime_centiseconds) - from))
        printf '%s (%s took %d.%02d s)\n' "$output" "$step" $((took / 100)) $((took % 100))
    done
}

# The drill's replace action and the automatic recovery must not run at the same time.
lock_data() {
    exec 8<"$data/server/db"
    flock -w 40 8 || { echo "$node: another process is replacing it" >&2 && exit 1; }
}

case $verb in
    direct)
        mkdir -p "${variables%/*}" "${drop_in%/*}"
        for each; do
            printf '%s="%s"\n' "${each%%=*}" "$(printf '%s\n' "${each#*=}" | sed 's/[\\"`$]/\\&/g')"
        done >"$variables"
        printf '[Service]\nEnvironmentFile=-%s\n' "$variables" >"$drop_in"
        sync "$variables" "${variables%/*}" "$drop_in" "${drop_in%/*}" /etc/systemd/system
        systemctl daemon-reload
        ;;
    lose)
        id=$(own_id)
        if [ -z "$id" ] || [ -e "$lost" ]; then
            echo "$node: its etcd does not answer, or its data was lost before: nothing was done to it" >&2
            exit 1
        fi
        mkdir -m 700 "$lost"
        echo "$id" >"$lost/id"
        sync "$lost/id" "$lost"
        server kill
        while ! server is-down >/dev/null; do sleep 0.05; done
        mv "$database" "$lost/etcd"
        sync "$lost"
        echo "$node: the data of $id is moved to $lost"
        ;;
    lost)
        [ -d "$lost/etcd" ] || { echo "$node: has its data" && exit 1; }
        if response=$(server is-down) && [ ! -e "$database" ]; then
            echo "$response; no database"
            exit 0
        fi
        id=$(own_id)
        if [ "$id" = "$(lost_id)" ]; then
            echo "$node: answers as $id again"
            exit 1
        fi
        echo "$node: $(lost_id) stays lost${id:+, it runs as $id}"
        ;;
    replace)
        lock_data
        [ -d "$lost/etcd" ] || { echo "$node: its data was not lost: there is nothing to replace" >&2 && exit 1; }
        all_steps
        ;;
    rejoin-and-clean)
        lock_data
        if [ -d "$lost/etcd" ]; then
            all_steps
        else
            server start 8>&-
        fi
        if [ -e "$drop_in" ]; then
            rm -f "$drop_in"
            rmdir "${drop_in%/*}" 2>/dev/null || :
            systemctl daemon-reload || :
        fi
        rm -rf "$variables" "$lost"
        ;;
    is-voter)
        [ ! -e "$lost" ] || { echo "$node: its lost data is still there, in $lost" && exit 1; }
        [ ! -e "$drop_in" ] || { echo "$node: k3s still has the drop-in $drop_in" && exit 1; }
        ! server stopped || exit 0
        response=$(server runs) || { echo "$response" && exit 1; }
        read_member || { echo "$node: no other member lists the members: $response" && exit 1; }
        if [ -z "$entry" ] || is_learner || [ "$(own_id)" != "$entry_id" ]; then
            echo "$node: does not run as a voter: ${entry:-not a member}"
            exit 1
        fi
        echo "$node: runs as $entry_id, a voter; $(describe_quorum)"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
