#!/bin/sh
# Stops, suspends, restarts and checks the server process that runs a node's etcd member. That is K3s, which is also the API server and the
# kubelet (its pods keep running in every case: its unit has KillMode=process), or a standalone etcd. Runs on that node as root.
#
#   sh k3s-server.sh VERB NODE ADDRESS UNIT PORT HEALTH
#
# UNIT is the systemd unit, PORT etcd's client port at ADDRESS, HEALTH the address of etcd's HTTP health endpoint, as HOST/PORT. etcd-process.sh, in
# the same directory, has the verbs, except those below. For a K3s server without etcd, PORT and HEALTH are those of its API server;
# for an agent, those of its kubelet.
#
#   start       allows restarts, starts the server if it does not run, and waits until etcd accepts connections. Does not start a server that
#               somebody else stopped
#   restore     as resume; also starts a server that somebody else stopped
#   serve       as start; restarts the server if neither API server nor kubelet listens after that
#   reboot      reboots the node gracefully
#   rebooted    as unplugged; also exit 0 if the node is shutting down
#   unplug      only records the boot id: a person cuts the power
#   unplugged   exit 0 if the boot id differs from a further argument. The record cannot tell: a node that heals itself deletes it
#   hold        prevents restarts; a running server keeps running
#   return      as start, after the node has rebooted
#   returned    exit 0 if the node has rebooted, the server runs, and etcd accepts connections
#   stopped     exit 0 if somebody else stopped the server; runs, returned and answers exit with 0 in that case, too
#
# The verbs that recover the server create no file.
set -eu
export LC_ALL=C
verb=$1 name=$2 address=$3 service=$4 port=$5 health=$6
at=$address:$port unit=" of $4"
listener=etcd
[ "$service" != k3s ] || [ "$health" = 127.0.0.1/2381 ] || listener='the API server'
[ "$service" != k3s-agent ] || listener='the kubelet'
. "$(dirname "$0")/etcd-process.sh"
. "$(dirname "$0")/unit-hold.sh"
hold=/run/muster-hold-$service
# Exists from when Muster stops the server until it is seen running again.
down=/run/muster-down-$service
before=/var/lib/muster/boot-before
settings=/run/systemd/system/$service.service.d/muster-hold.conf

find_process() {
    pid=$(systemctl show --property=MainPID --value "$service")
    [ "${pid:-0}" != 0 ] || pid=
}

hold_down() {
    : >"$down"
    hold_unit
}

end_process() {
    systemctl stop --no-block "$service"
}

# The unit restarts the server after every exit: it stays down only if Muster or somebody else stopped it.
stopped_by_others() {
    [ ! -e "$down" ] && [ ! -e "$before" ] || return 1
    case $(systemctl show --property=ActiveState --value "$service") in
        inactive | failed) ;;
        *) return 1 ;;
    esac
    [ "$(systemctl show --property=Result --value "$service")" != start-limit-hit ] || return 1
    echo "$name: $service was stopped, and not by Muster: it stays stopped"
}

require_free() {
    if [ -e "$hold" ]; then
        echo "$name: $service is held down by $settings"
        exit 1
    fi
    ! is_stopping || { echo "$name: $service is stopping" && exit 1; }
    ! stopped_by_others || exit 0
}

# Deletes the records of a stop or reboot, after the server was seen running.
forget_down() {
    rm -f "$down" "$before" 2>/dev/null || :
}

same_boot() {
    [ -s "$before" ] && [ "$(cat "$before")" = "$(cat /proc/sys/kernel/random/boot_id)" ]
}

connect() {
    timeout 1 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$address" "$port" 2>&1
}

# The kernel accepts connections for a suspended process: only a response shows that etcd runs. K3s's etcd serves health and metrics on a
# loopback port without TLS. An etcd with TLS closes the connection after such a request, which counts as a response too.
ask() {
    timeout "$1" bash -c 'exec 3<>"/dev/tcp/$0" || exit
        printf "GET /health HTTP/1.0\r\n\r\n" >&3
        IFS= read -r response <&3
        printf %s "${response:-the server closed the HTTP connection, because it requires TLS}"' "$health" 2>&1 | tr -d '\r'
}

log_excerpt() {
    journalctl "--unit=$service" --lines=1 --output=cat --no-pager 2>/dev/null | cut -c 1-300
}

start() {
    release_hold
    until_then=$(($(uptime_seconds) + 50))
    await_stop || { echo "$name: $service is still stopping" >&2 && exit 1; }
    ! stopped_by_others || exit 0
    find_process
    if [ -z "$pid" ]; then
        systemctl reset-failed "$service" 2>/dev/null || :
        systemctl start --no-block "$service"
    fi
    until response=$(connect); do
        if [ "$(uptime_seconds)" -ge "$until_then" ]; then
            echo "$name: $service was started, but $listener does not accept connections on $at: ${response:-no answer}; $(log_excerpt)" >&2
            exit 1
        fi
        sleep 0.1
    done
    find_process
    forget_down
    echo "$name: $service runs${pid:+, process $pid,} and $listener accepts connections on $at"
}

# One open port is enough: the API server may use another port.
listens() {
    for each in 6443 10250; do
        ! timeout 1 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$address" "$each" 2>/dev/null || return 0
    done
    return 1
}

# await_listening SECONDS: returns 1 if nothing listens by then.
await_listening() {
    until_then=$(($(uptime_seconds) + $1))
    until listens; do
        [ "$(uptime_seconds)" -lt "$until_then" ] || return 1
        sleep 0.5
    done
}

# An API server that cannot reach etcd for 20 s exits, and the components that were started with it may then wait forever.
serve() {
    start
    if await_listening 15; then return 0; fi
    systemctl restart --no-block "$service"
    if await_listening 20; then
        echo "$name: neither API server nor kubelet started: $service was restarted, and they listen"
        return 0
    fi
    echo "$name: $service was restarted, and neither its API server nor its kubelet listens: $(log_excerpt)" >&2
    exit 1
}

case $verb in
    start)
        start
        ;;
    serve)
        serve
        ;;
    restore)
        # With this record, the server does not count as stopped by others. If /run is full, it is left out.
        (: >"$down") 2>/dev/null || :
        perform resume
        ;;
    reboot)
        require_process
        cat /proc/sys/kernel/random/boot_id >"$before"
        sync "$before"
        systemctl reboot
        echo "$name: reboots gracefully"
        ;;
    rebooted)
        [ -n "${7:-}" ] || { echo "$name: its earlier boot id is unknown" && exit 1; }
        if [ "$(cat /proc/sys/kernel/random/boot_id)" != "$7" ]; then
            echo "$name: has restarted"
        elif [ "$(systemctl is-system-running || :)" = stopping ]; then
            echo "$name: is shutting down"
        else
            echo "$name: still runs"
            exit 1
        fi
        ;;
    unplug)
        require_process
        cat /proc/sys/kernel/random/boot_id >"$before"
        sync "$before" "${before%/*}"
        echo "$name: is to be switched off by hand"
        ;;
    unplugged)
        [ -n "${7:-}" ] || { echo "$name: its earlier boot id is unknown" && exit 1; }
        boot=$(cat /proc/sys/kernel/random/boot_id)
        [ "$boot" != "$7" ] || { echo "$name: still answers: it was not switched off" && exit 1; }
        echo "$name: was switched off and has booted again"
        ;;
    hold)
        require_process
        hold_down
        echo "$name: $service is not started again when it ends"
        ;;
    return)
        # While the node shuts down, systemd also ends this script.
        until_then=$(($(uptime_seconds) + 50))
        while same_boot && [ "$(systemctl is-system-running || :)" = stopping ]; do
            [ "$(uptime_seconds)" -lt "$until_then" ] || { echo "$name: is still shutting down" >&2 && exit 1; }
            sleep 0.5
        done
        start
        ;;
    returned)
        ! same_boot || { echo "$name: has not rebooted since the request" && exit 1; }
        require_free
        require_running
        response=$(connect) || { echo "$name: $service runs, but $at does not accept connections: $response" && exit 1; }
        forget_down
        echo "$name: up for $(uptime_seconds) s, process $pid$unit runs, $listener accepts connections on $at"
        ;;
    stopped)
        stopped_by_others
        ;;
    *) perform "$verb" ;;
esac
