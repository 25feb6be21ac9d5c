#!/bin/sh
# Starts, stops, suspends and checks one etcd member of the lab. Runs in the member's network namespace and the lab's PID namespace.
#
#   sh etcd.sh VERB NAME
#
# etcd-process.sh, in the same directory, has the verbs, except these:
#
#   spawn      starts the member, if it does not run; does not wait
#   start      starts the member, if it does not run, and waits until it accepts connections
#   healthy    exit 0 if etcd's /health reports that the member has a leader and serves requests
#
# Starting a member creates no file, so that a lab on a full disk can recover.
set -eu
export LC_ALL=C
lab=$(cd "$(dirname "$0")" && pwd)
verb=$1
name=$2
. "$lab/settings"
data=$lab/$name/disk/data
log=$lab/$name/log
case $name in '' | *[!a-z0-9]*) echo "no member is called $name" >&2 && exit 64 ;; esac
eval "address=\$address_$name"
at=$address:2379
unit=
. "$lab/etcd-process.sh"

# Finds the member by its data directory, among the lab's processes only. grep reads the pattern from standard input: as an argument, it would match
# grep itself.
find_process() {
    pid=$(printf '%s\n' "--data-dir=$data" | grep -lzFx -f - /proc/[0-9]*/cmdline 2>/dev/null | cut -d / -f 3 | head -n 1)
}

# Nothing restarts a member of the lab.
hold_down() { :; }

require_free() { :; }

forget_down() { :; }

end_process() {
    kill -TERM "$pid"
}

connect() {
    socat -u OPEN:/dev/null "TCP:$at,connect-timeout=1" 2>&1
}

# The kernel accepts connections for a suspended process: only a response shows that it runs.
ask() {
    get /version "$1" | sed -n '1s/\r$//p'
}

# get PATH SECONDS: prints the whole HTTP response.
get() {
    printf 'GET %s HTTP/1.0\r\n\r\n' "$1" | socat -t "$2" -T "$2" - "TCP:$at,connect-timeout=$2" 2>&1
}

# Prints the message of the last log line above level info, or the last line as it is if it is not JSON.
log_excerpt() {
    tail -n 50 "$log" 2>/dev/null | grep -v '"level":"\(debug\|info\)"' | tail -n 1 |
        sed 's/^{.*"msg":"\([^"]*\)".*"error":"\(\([^"\\]\|\\.\)*\)".*/\1: \2/; s/^{.*"msg":"\([^"]*\)".*/\1/' | cut -c 1-300
}

# has_executed_etcd PID: exit 0 if find_process finds the new process from now on. Before that, env and setsid have etcd's arguments too, but
# the process has no arguments at all while the kernel loads the next program.
has_executed_etcd() {
    find_process
    [ -n "$pid" ] || return 1
    case $(head -z -n 1 "/proc/$1/cmdline" 2>/dev/null | tr -d '\0') in '' | env | setsid) return 1 ;; esac
}

spawn() {
    exec 9<"$lab/$name"
    flock 9
    find_process
    if [ -n "$pid" ]; then
        echo "$name: runs already, process $pid"
        exec 9>&-
        return 0
    fi
    if [ -s "$lab/$name/pid" ] && ! await_end "$(cat "$lab/$name/pid")" 5; then
        echo "$name: its old process $(cat "$lab/$name/pid") does not end" >&2
        return 1
    fi
    case $(uname -m) in
        x86_64) unsupported= ;;
        aarch64) unsupported=ETCD_UNSUPPORTED_ARCH=arm64 ;;
        *) unsupported=ETCD_UNSUPPORTED_ARCH=$(uname -m) ;;
    esac
    # A replaced member joins the existing cluster; it must never bootstrap a new one.
    state=new
    [ ! -s "$lab/$name/state" ] || state=$(cat "$lab/$name/state")
    (true >>"$log") 2>/dev/null || log=/dev/null
    # Starts etcd with an empty environment, because etcd reads every ETCD_ variable as a flag.
    env -i PATH="$PATH" $unsupported setsid "$etcd" \
        --name="$name" --data-dir="$data" \
        --listen-client-urls="http://$address:2379" --advertise-client-urls="http://$address:2379" \
        --listen-peer-urls="http://$address:2380" --initial-advertise-peer-urls="http://$address:2380" \
        --initial-cluster="$cluster" --initial-cluster-state="$state" --initial-cluster-token="$token" \
        --heartbeat-interval="$heartbeat_millis" --election-timeout="$election_millis" --pre-vote=true \
        --quota-backend-bytes="$quota_bytes" --auto-compaction-mode=periodic --auto-compaction-retention=5m \
        --logger=zap --log-outputs=stderr </dev/null >>"$log" 2>&1 9>&- &
    child=$!
    (echo "$child" >"$lab/$name/pid") 2>/dev/null || :
    # start, and the next holder of the lock, must find the process.
    rounds=3000
    while [ "$rounds" -gt 0 ] && ! has_executed_etcd "$child"; do
        case $(state_of "$child") in Z | gone) break ;; esac
        rounds=$((rounds - 1))
        sleep 0.01
    done
    exec 9>&-
    echo "$name: started, process $child"
}

start() {
    spawn
    rounds=500
    until connect >/dev/null; do
        rounds=$((rounds - 1))
        if [ "$rounds" = 0 ]; then
            echo "$name: does not accept connections on $at: $(log_excerpt)" >&2
            exit 1
        fi
        find_process
        if [ -z "$pid" ]; then
            echo "$name: ended at once: $(log_excerpt)" >&2
            exit 1
        fi
        sleep 0.01
    done
    echo "$name: accepts connections on $at"
}

case $verb in
    spawn) spawn ;;
    start) start ;;
    healthy)
        answer=$(get /health 1 | tail -n 1)
        echo "$name: $answer"
        case $answer in *'"health":"true"'*) ;; *) exit 1 ;; esac
        ;;
    *) perform "$verb" ;;
esac
