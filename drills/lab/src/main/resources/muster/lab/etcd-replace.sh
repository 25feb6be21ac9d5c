#!/bin/sh
# Deletes the data of one etcd member, and replaces the member by an empty one. Runs on the member's node and sends requests to the JSON gateways
# of the other members. Needs a quorum of them, and no running Muster.
#
#   sh etcd-replace.sh lose NAME               kills the member (SIGKILL) and moves its data directory away
#   sh etcd-replace.sh lost NAME               exit 0 if the old member is gone: no process and no data, or another member id runs
#   sh etcd-replace.sh remove NAME             removes the lost member from the cluster
#   sh etcd-replace.sh add NAME                adds an empty member in its place, as a learner
#   sh etcd-replace.sh begin NAME              starts the new member without data, to join the existing cluster
#   sh etcd-replace.sh promote NAME            promotes the learner to a voter once it has caught up, and defragments it
#   sh etcd-replace.sh replace NAME            runs remove, add, begin and promote in this order
#   sh etcd-replace.sh rejoin-and-clean NAME   completes an unfinished replace, then deletes the lost data
#   sh etcd-replace.sh is-voter NAME           exit 0 if it runs, is a voter without a NOSPACE alarm, and no lost data is left
#
# remove, add, begin, promote, replace and rejoin-and-clean are idempotent; only one of them runs at a time. Prints what was done or seen.
set -eu
export LC_ALL=C
lab=$(cd "$(dirname "$0")" && pwd)
verb=$1
name=$2
. "$lab/settings"
data=$lab/$name/disk/data
lost=$lab/$name/disk/lost
address=$subnet.${name#m}
rounds=100

# ask MEMBER PATH BODY: prints the last line of the response. Standard input stays open, because etcd's gateway cancels a request when the client
# closes its sending side.
ask() {
    printf 'POST /v3/%s HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' "$2" "${#3}" "$3" |
        socat -t 0.1 -T 6 STDIO,ignoreeof "TCP:$subnet.${1#m}:2379,connect-timeout=1" 2>&1 | tail -n 1
}

# Prints the member list of the first other member that responds, one member per line.
list() {
    for survivor in $members; do
        [ "$survivor" != "$name" ] || continue
        answer=$(ask "$survivor" cluster/member/list '{}')
        case $answer in
            *'"members"'*)
                printf '%s\n' "$answer" | tr '{' '\n' | grep '"peerURLs"'
                return 0
                ;;
        esac
    done
    echo "$name: no other member lists the members: ${answer:-no answer}" >&2
    return 1
}

# Sets entry to the cluster's record of the member at this address, and entry_id to its id; both are empty if there is none.
read_member() {
    all=$(list) || return 1
    entry=$(printf '%s\n' "$all" | grep -F "\"http://$address:2380\"" || :)
    entry_id=$(printf '%s\n' "$entry" | sed -n 's/.*"ID":"\([0-9]*\)".*/\1/p')
}

# Sends a membership change to the other members until one accepts it: each forwards it to the leader.
change_membership() {
    for survivor in $members; do
        [ "$survivor" != "$name" ] || continue
        answer=$(ask "$survivor" "$1" "$2")
        case $answer in
            *'"members"'*) return 0 ;;
        esac
    done
    return 1
}

retry_or_fail() {
    rounds=$((rounds - 1))
    if [ "$rounds" -le 0 ]; then
        echo "$name: $1: ${answer:-no answer}" >&2
        exit 1
    fi
    sleep 0.2
}

# Prints the id that the member itself reports.
own_id() {
    ask "$name" maintenance/status '{}' | sed -n 's/.*"member_id":"\([0-9]*\)".*/\1/p'
}

lost_id() {
    cat "$lost/id"
}

hex() {
    printf '%x' "$1"
}

is_learner() {
    case $entry in
        *'"isLearner":true'*) return 0 ;;
        *) return 1 ;;
    esac
}

# Tests grep's output, not its exit status: that is also nonzero if any other process ends while grep reads.
runs() {
    [ -n "$(printf '%s\n' "--data-dir=$data" | grep -lzFx -f - /proc/[0-9]*/cmdline 2>/dev/null)" ]
}

kill_member() {
    ! runs || sh "$lab/etcd.sh" kill "$name" >/dev/null
    while runs; do sleep 0.02; done
}

# Prints how many voters are reachable, the quorum, and how many more may fail.
describe_quorum() {
    voters=$(printf '%s\n' "$all" | grep -vc '"isLearner":true' || :)
    needed=$((voters / 2 + 1))
    reachable=$voters
    case $entry in
        '' | *'"isLearner":true'*) ;;
        *) [ "$(own_id)" = "$entry_id" ] || reachable=$((voters - 1)) ;;
    esac
    echo "$reachable of $voters voters, quorum $needed, tolerates $((reachable - needed)) more"
}

require_lost() {
    if [ ! -d "$lost/data" ]; then
        echo "$name: its data was not lost: there is nothing to replace" >&2
        exit 1
    fi
}

remove() {
    until read_member && [ "$entry_id" != "$(lost_id)" ]; do
        kill_member
        change_membership cluster/member/remove "{\"ID\":\"$(lost_id)\"}" || retry_or_fail "it cannot be removed"
    done
    echo "$name: $(hex "$(lost_id)") was removed from the cluster; $(describe_quorum)"
}

add() {
    until read_member && [ -n "$entry" ]; do
        change_membership cluster/member/add "{\"peerURLs\":[\"http://$address:2380\"],\"isLearner\":true}" ||
            retry_or_fail "it cannot be added"
    done
    if is_learner; then
        echo "$name: $(hex "$entry_id") is a learner, without a vote; $(describe_quorum)"
    else
        echo "$name: $(hex "$entry_id") is a voter already; $(describe_quorum)"
    fi
}

# A member that exited before it published its name may have made no progress, so it starts over. The leader relies on the entries that the member
# acknowledged: without its data, it needs a new member id.
add_with_new_id() {
    [ -e "$data" ] || return 0
    change_membership cluster/member/remove "{\"ID\":\"$entry_id\"}" || retry_or_fail "it cannot be removed"
    rm -rf "$data"
    add >/dev/null
}

begin() {
    until read_member && [ -n "$entry" ]; do retry_or_fail "the cluster does not know it"; done
    until [ "$(own_id)" = "$entry_id" ]; do
        if ! runs; then
            case $entry in *'"name":"'*) ;; *) add_with_new_id ;; esac
            answer=$(sh "$lab/etcd.sh" start "$name" 2>&1 8>&-) || retry_or_fail "it does not start"
        else
            retry_or_fail "it does not answer as $(hex "$entry_id")"
            read_member || :
        fi
    done
    echo "$name: runs as $(hex "$entry_id"), fetching the cluster's data; $(describe_quorum)"
}

# Exit 0 if this member raised a NOSPACE alarm.
has_space_alarm() {
    case $(ask "$name" maintenance/alarm '{"action":"GET"}') in
        *"\"memberID\":\"$entry_id\",\"alarm\":\"NOSPACE\""*) return 0 ;;
        *) return 1 ;;
    esac
}

# A new member replays the cluster's log and so allocates all space that the others ever used. It does not release what they released by
# defragmenting, because that is not in the log. Its first write could then exceed its quota, and its alarm would stop all writes to the cluster.
# A learner cannot be defragmented, so this runs after the promotion.
defragment() {
    until answer=$(ask "$name" maintenance/defragment '{}') && [ "$answer" = '{}' ]; do
        retry_or_fail "it cannot be defragmented"
    done
    # A write that was rejected earlier may still raise the alarm a moment later.
    for _ in 1 2 3; do
        ! has_space_alarm || ask "$name" maintenance/alarm \
            "{\"action\":\"DEACTIVATE\",\"memberID\":\"$entry_id\",\"alarm\":\"NOSPACE\"}" >/dev/null
        sleep 0.1
    done
}

promote() {
    until read_member && [ -n "$entry" ] && ! is_learner; do
        change_membership cluster/member/promote "{\"ID\":\"$entry_id\"}" || retry_or_fail "it cannot be promoted"
    done
    defragment
    echo "$name: $(hex "$entry_id") is a voter; $(describe_quorum)"
}

# The drill's replace action and the automatic recovery must not run at the same time.
lock_data() {
    exec 8<"$lab/$name/disk"
    flock -w 40 8 || { echo "$name: another process is replacing it" >&2 && exit 1; }
}

uptime() {
    read -r up _ </proc/uptime
    echo $((${up%.*} * 100 + 1${up#*.} - 100))
}

# Runs the steps in order and prints how long each took, in seconds.
all_steps() {
    for step in remove add begin promote; do
        from=$(uptime)
        response=$("$step") || exit 1
        took=$(($(uptime) - from))
        printf '%s (%s took %d.%02d s)\n' "$response" "$step" $((took / 100)) $((took % 100))
    done
}

case $verb in
    lose)
        id=$(own_id)
        if [ -z "$id" ] || [ -e "$lost" ]; then
            echo "$name: does not answer, or its data was lost before: nothing was done to it" >&2
            exit 1
        fi
        mkdir "$lost"
        echo "$id" >"$lost/id"
        # From now on the member must never bootstrap a new cluster. etcd ignores this setting if the member has data.
        echo existing >"$lab/$name/state"
        kill_member
        mv "$data" "$lost/data"
        echo "$name: SIGKILL sent, the data of $(hex "$id") is gone"
        ;;
    lost)
        [ -d "$lost/data" ] || { echo "$name: has its data" && exit 1; }
        if sh "$lab/etcd.sh" is-down "$name" >/dev/null && [ ! -e "$data" ]; then
            echo "$name: no process and no data folder, $address:2379 refuses connections"
            exit 0
        fi
        id=$(own_id)
        if [ "$id" = "$(lost_id)" ]; then
            echo "$name: answers as $(hex "$id") again"
            exit 1
        fi
        echo "$name: $(hex "$(lost_id)") stays lost${id:+, it runs as $(hex "$id")}"
        ;;
    remove | add | begin | promote)
        lock_data
        require_lost
        "$verb"
        ;;
    replace)
        lock_data
        require_lost
        all_steps
        ;;
    rejoin-and-clean)
        lock_data
        if [ ! -d "$lost/data" ]; then
            sh "$lab/etcd.sh" start "$name" 8>&-
            rm -rf "$lost"
            exit 0
        fi
        all_steps
        rm -rf "$lost"
        ;;
    is-voter)
        if [ -e "$lost" ]; then
            echo "$name: its lost data is still there"
            exit 1
        fi
        if ! read_member || [ -z "$entry" ] || is_learner || [ "$(own_id)" != "$entry_id" ]; then
            echo "$name: does not run as a voter: ${entry:-not a member}"
            exit 1
        fi
        if has_space_alarm; then
            echo "$name: runs as $(hex "$entry_id"), a voter, but has a NOSPACE alarm"
            exit 1
        fi
        echo "$name: runs as $(hex "$entry_id"), a voter; $(describe_quorum)"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
