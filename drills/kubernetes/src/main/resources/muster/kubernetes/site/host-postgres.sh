#!/bin/sh
# Stops, suspends, restarts, promotes and checks the PostgreSQL server of a plain host, which runs as a systemd service. Runs on that host as root.
# host-server.sh has recorded the facts about the server, and its logins at the other servers (verbs remember and peer).
#
#   sh host-postgres.sh VERB HOST
#
#   kill         prevents restarts, then sends SIGKILL to all processes of the server, as in a machine crash
#   terminate    prevents restarts, then runs a fast shutdown and waits up to 18 s for its end
#   is-down      exit 0 if no process of the server is left and its port refuses connections
#   pause        prevents restarts, then sends SIGSTOP to all processes of the server
#   is-paused    exit 0 if the server is suspended and does not respond
#   return       brings the server back as it was. If another server is the primary now, keeps a copy of the data and makes the server a standby of that
#                one. While that is unknown, the server runs read-only. Does nothing if no fault was injected
#   returned     exit 0 if the server is back, or if somebody else stopped it
#   answers      exit 0 if the server accepts connections, or if somebody else stopped it
#   allow-promotion   exit 0 if another server may be promoted: this one is down, or is a standby. From then on, return waits for the new
#                     primary to answer
#   promote      promotes the standby
#   kept SINCE   prints the paths of the copies of its data made since then (a UTC time as in their names)
#   serve COPY ROLE   starts a read-only server without a network on a copy of such a copy; it listens on a socket in /run/muster-remains
#   end-serve    stops that server
#
# A restart is prevented on the disk, so that a reboot does not start a second primary before return has decided.
set -eu
export LC_ALL=C
umask 077
cd /
verb=$1
host=$2
shift 2
scripts=$(dirname "$0")
for each in facts copies rejoin; do . "$scripts/host-$each.sh"; done
. "$scripts/unit-hold.sh"
hold=/var/lib/muster/hold-postgres
# The server was stopped or suspended by a fault, and was not seen running since.
fault=$record/fault
# Another server may have been promoted.
promotion_allowed=$record/promotion-allowed
# standby.signal is there only because another server may be the primary.
read_only=$record/read-only
# The data is being replaced by that of this primary.
joins=$record/joins

# systemd does not know the process before pg_ctlcluster has ended.
main_process() {
    found=$(head -n 1 "$data/postmaster.pid" 2>/dev/null) || return 0
    processes | grep -x "$found" || :
}

require_process() {
    pid=$(main_process)
    [ -n "$pid" ] || fail "$service does not run, so nothing was done to it"
}

is_suspended() {
    pid=$(main_process)
    [ -n "$pid" ] && [ "$(sed 's/^.*) //; s/ .*//' "/proc/$pid/stat" 2>/dev/null)" = T ]
}

is_standby() {
    [ -e "$data/standby.signal" ] && [ ! -e "$read_only" ] && [ ! -e "$joins" ]
}

accepts() {
    "${program%/*}/pg_isready" -q -t "$1" -h "$address" -p "$port"
}

# await_no_process SECONDS
await_no_process() {
    give_up=$(($(date +%s) + $1))
    while [ -n "$(processes)" ]; do
        [ "$(date +%s)" -le "$give_up" ] || return 1
        sleep 0.05
    done
}

# Suspends the postmaster first, so that it cannot start a child that would escape the signal.
signal_all() {
    pid=$(main_process)
    kill -STOP "$pid"
    # A child may exit between being listed and getting the signal.
    kill -s "$1" $(processes) 2>/dev/null || :
}

begin_fault() {
    require_process
    : >"$fault"
    # A copy of an earlier drill does not have the data of today.
    rm -f "$record/kept" "$record/copied" "$promotion_allowed"
    hold_unit
}

kill_all() {
    begin_fault
    signal_all KILL
    echo "$host: SIGKILL sent to all processes of $service"
}

terminate() {
    begin_fault
    systemctl stop --no-block "$service"
    # An injection may take 20 s at most. Whether the fault is effective is checked later.
    if await_no_process 18; then
        echo "$host: $service ended after a fast shutdown"
    else
        echo "$host: $service still runs 18 s after a fast shutdown began"
    fi
}

pause() {
    begin_fault
    signal_all STOP
    echo "$host: SIGSTOP sent to all processes of $service"
}

is_down() {
    left=$(processes)
    [ -z "$left" ] || fail "$(echo "$left" | wc -l) processes of $service are left"
    answer=$(timeout 1 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$address" "$port" 2>&1) || :
    case $answer in
        *refused*) echo "$host: no process of $service, port $port refuses connections" ;;
        *) fail "no process of $service, but port $port does not refuse connections: ${answer:-connected}" ;;
    esac
}

is_paused() {
    is_suspended || fail "$service is not suspended"
    ! accepts 1 || fail "$service is suspended, but port $port answers"
    echo "$host: process $pid of $service is suspended (T), port $port does not answer"
}

# ask_peer NAME: prints "on" if that server is read-only, as every standby, and "off" if it is a primary.
ask_peer() {
    (
        while IFS= read -r each; do export "${each?}"; done <"$record/peers/$1/login"
        export PGCONNECT_TIMEOUT=3 PGOPTIONS='-c default_transaction_read_only=off'
        as_owner timeout 5 "${program%/*}/psql" -XAtqw -d replication=true -c 'SHOW transaction_read_only' 2>&1
    )
}

# Sets other_primary to another server that is a primary, and unresponsive to those that do not answer and may be one. A server that does not run refuses connections,
# but may have been promoted before it ended.
survey_servers() {
    other_primary=
    unresponsive=
    for each in "$record"/peers/*; do
        # There is no other server.
        [ -e "$each" ] || continue
        other=${each##*/}
        if answer=$(ask_peer "$other"); then
            [ "$answer" != off ] || other_primary=$other
        else
            case $answer in *'Connection refused'*) [ -e "$promotion_allowed" ] || continue ;; esac
            unresponsive="$unresponsive $other"
        fi
    done
}

# A promotion that was ordered just before may still be under way.
survey_until_settled() {
    give_up=$(($(date +%s) + 15))
    while :; do
        survey_servers
        [ -z "$other_primary" ] || return 0
        [ -n "$unresponsive" ] || [ -e "$promotion_allowed" ] || return 0
        [ "$(date +%s)" -lt "$give_up" ] || return 0
        sleep 0.3
    done
}

start_unit() {
    release_hold
    is_suspended || await_stop || fail "$service is still stopping"
    if is_suspended; then
        kill -s CONT $(processes) 2>/dev/null || :
    elif [ -z "$(main_process)" ]; then
        systemctl reset-failed "$service" 2>/dev/null || :
        systemctl start --no-block "$service"
    fi
    give_up=$(($(date +%s) + 45))
    until accepts 2; do
        [ "$(date +%s)" -le "$give_up" ] || fail "$service was started, but port $port accepts no connections: $(log_excerpt)"
        sleep 0.1
    done
}

start_in_last_role() {
    if [ -e "$read_only" ]; then
        stop
        rm -f "$data/standby.signal"
        sync "$data"
        rm -f "$read_only"
    fi
    start_unit
    echo "$host: $service runs and accepts connections"
}

# start_read_only WHY: fails, so that the recovery is tried again.
start_read_only() {
    ! is_suspended || end_suspended
    : >"$read_only"
    stop
    as_owner touch "$data/standby.signal"
    sync "$data"
    start_unit
    fail "$1"
}

# A suspended primary must not take another write.
end_suspended() {
    signal_all KILL
    await_no_process 10 || fail "the suspended processes of $service do not end"
}

recover() {
    if [ ! -e "$fault" ]; then
        release_hold
        echo "$host: nothing was done to $service"
        return 0
    fi
    if is_standby; then
        start_in_last_role
        return 0
    fi
    survey_until_settled
    if [ -n "$other_primary" ]; then
        become_standby
    elif [ ! -e "$hold" ] && [ ! -e "$data/standby.signal" ] && [ -n "$(main_process)" ]; then
        # It runs as the primary already: an earlier attempt started it, or a person promoted it.
        rm -f "$joins" "$read_only"
        start_in_last_role
    elif [ -e "$joins" ]; then
        former="$(cat "$joins"), which was the primary, does not answer as one"
        [ -e "$data/PG_VERSION" ] || fail "its data is incomplete, and $former; the former data is in $(cat "$record/kept")"
        start_read_only "it runs read-only, because $former"
    elif [ -n "$unresponsive" ]; then
        start_read_only "it runs read-only, because$unresponsive does not answer and may be the primary now"
    else
        start_in_last_role
    fi
}

become_standby() {
    ! is_suspended || end_suspended
    # In its own process, because a condition would disable set -e in functions.
    if ! response=$(sh "$0" join "$host" "$other_primary" 2>&1); then
        [ -e "$data/PG_VERSION" ] || fail "$response"
        start_read_only "it runs read-only and is no standby of $other_primary yet: $response"
    fi
    printf '%s\n' "$response"
}

# join PRIMARY: makes the server a standby of this one. Each step can be repeated.
join() {
    peer=$record/peers/$1
    write joins "$1"
    stop
    if [ ! -e "$record/copied" ]; then
        has_copy || keep_as "kept-$(date -u +%Y%m%dT%H%M%SZ)" >/dev/null
        slot=$(cat "$peer/slot")
        set --
        while IFS= read -r each; do set -- "$@" "$each"; done <"$peer/login"
        login "$@"
        refusal=$(as_owner "${program%/*}/psql" -XAtqw -d replication=true -c "CREATE_REPLICATION_SLOT \"$slot\" PHYSICAL RESERVE_WAL" 2>&1) ||
            case $refusal in *'already exists'*) ;; *) fail "no replication slot $slot: $refusal" ;; esac
        copy_of "$slot" "$@" >/dev/null
        write copied yes
    fi
    set --
    while IFS= read -r each; do set -- "$@" "$each"; done <"$peer/lines"
    release_hold
    standby_of "$@" >/dev/null
    kept=$(cat "$record/kept")
    rm -f "$read_only" "$joins" "$record/copied"
    echo "$host: is a standby of ${peer##*/}; its former data is kept in $kept"
}

stopped_by_others() {
    [ ! -e "$fault" ] && [ -z "$(processes)" ] || return 1
    case $(systemctl show --property=ActiveState --value "$service") in inactive | failed) ;; *) return 1 ;; esac
    echo "$host: $service was stopped, and not by Muster: it stays stopped"
}

require_answer() {
    [ ! -e "$hold" ] || fail "$service is held down by $settings"
    accepts 3 || fail "$service does not answer on port $port: $(log_excerpt)"
    state=$(systemctl show --property=ActiveState --value "$service")
    [ "$state" = active ] || fail "PostgreSQL answers on port $port, but $service is $state"
}

answers() {
    ! stopped_by_others || return 0
    require_answer
    echo "$host: $service runs and accepts connections on port $port"
}

returned() {
    ! stopped_by_others || return 0
    [ ! -e "$joins" ] || fail "its data is being replaced by that of $(cat "$joins")"
    require_answer
    role=standby
    if ! is_standby; then
        role=primary
        survey_servers
        [ ! -e "$read_only" ] || fail "runs read-only:${other_primary:+ $other_primary is the primary}${unresponsive:+$unresponsive does not answer and may be the primary}"
        [ -z "$other_primary" ] || fail "is a primary, and so is $other_primary"
    fi
    rm -f "$fault" "$promotion_allowed" 2>/dev/null || :
    echo "$host: $service runs as a $role and accepts connections on port $port"
}

allow_promotion() {
    if ! is_standby; then
        if [ -n "$(processes)" ] || [ ! -e "$hold" ]; then fail "$service is not held down: a promotion would create a second primary"; fi
        : >"$promotion_allowed"
    fi
    echo "$host: another server may be promoted"
}

promote() {
    is_standby || fail 'is no standby'
    response=$(as_owner "${program%/*}/pg_ctl" promote --wait --silent --pgdata="$data" 2>&1) || fail "was not promoted: $response"
    echo "$host: promoted"
}

kept_since() {
    for kept in "${data%/*}"/kept-[0-9]*; do
        case $kept in *.part) continue ;; esac
        [ -d "$kept" ] || continue
        stamp=${kept##*/kept-}
        [ "$(printf '%s\n' "$1" "$stamp" | sort | head -n 1)" != "$1" ] || echo "$kept"
    done
}

# A server in recovery without a primary is read-only, and at a fixed position. It needs at least the limits that the data was written with.
serve() {
    end_copy
    cp -a --reflink=auto "$1" "$copy"
    rm -f "$copy/postmaster.pid" "$copy/recovery.signal"
    as_owner touch "$copy/standby.signal"
    role=$2
    set -- -c hot_standby=on -c archive_mode=off -c recovery_target_timeline=current
    for each in $("${program%/*}/pg_controldata" "$copy" |
        sed -n 's/xacts/transactions/; s/per_xact/per_transaction/; s/^\(max_[a-z_]*\) setting: *\([0-9]*\)$/\1=\2/p'); do
        set -- "$@" -c "$each"
    done
    start_copy "$role" "$@" || fail "no server starts on a copy: $(tail -n 1 "$trial/log")"
    # ssh forwards connections with the rights of its login.
    [ -z "${SUDO_GID:-}" ] || { chgrp "$SUDO_GID" "$trial" && chmod 710 "$trial"; }
    echo "$host: the kept data is served"
}

if [ ! -e "$record/complete" ] && [ ! -e "$hold" ]; then
    case $verb in
        return | returned | answers)
            echo "$host: nothing is recorded about PostgreSQL, so no fault was injected into it"
            exit 0
            ;;
    esac
fi
load_facts
address=$(cat "$record/address")
port=$(cat "$record/port")
settings=/etc/systemd/system/$service.d/muster-hold.conf
copy=${data%/*}/remains
trial=/run/muster-remains
case $verb in
    kill) kill_all ;;
    terminate) terminate ;;
    is-down) is_down ;;
    pause) pause ;;
    is-paused) is_paused ;;
    return)
        # Two recoveries must not change the server at the same time. The processes that they start keep this lock.
        exec 8<"$record"
        flock 8
        recover
        ;;
    join) join "$1" ;;
    returned) returned ;;
    answers) answers ;;
    allow-promotion) allow_promotion ;;
    promote) promote ;;
    kept) kept_since "$1" ;;
    serve) serve "$1" "$2" ;;
    end-serve) end_copy ;;
    forget)
        # Without peers, the record belongs to an unfinished reconciliation, which needs it to continue.
        [ -e "$fault" ] || [ ! -d "$record/peers" ] || rm -rf "$record"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
