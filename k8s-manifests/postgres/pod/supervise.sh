#!/bin/sh
# The container's first process. It runs PostgreSQL while the file "wanted" exists. A drill can therefore stop, suspend, rewind and copy PostgreSQL
# in the running container, and neither this script nor the kubelet restarts it meanwhile. If PostgreSQL exits unexpectedly, so does the container,
# and the kubelet restarts it.
set -u
export LC_ALL=C
name=$POD_NAME
runtime=/run/muster
child=
bootstrap_pid=
ending=

log() {
    echo "muster: $*"
}

# Prints a line of libpq's password file, in which a colon separates the fields.
password_line() {
    printf '*:*:*:%s:%s\n' "$1" "$(sed 's/[\\:]/\\&/g' "/run/passwords/$1")"
}

# Runs when the pod is terminated: a fast shutdown, in which the standbys still receive all WAL.
shut_down() {
    ending=yes
    rm -f "$runtime/wanted"
    [ -z "$bootstrap_pid" ] || kill "$bootstrap_pid" 2>/dev/null
    [ -z "$child" ] || kill -INT "$child" 2>/dev/null
}
trap shut_down TERM INT

# A signal interrupts wait, so this waits again until the process has exited.
wait_for() {
    while kill -0 "$1" 2>/dev/null; do wait "$1"; done
}

# Starts or joins the cluster. If no other server responds for a minute, a former primary starts as primary, although another may have been promoted:
# otherwise two servers that lost power together would wait for each other forever.
bootstrap() {
    rounds=6
    while :; do
        sh /muster/server.sh bootstrap "$name" && return
        case $? in
            5)
                rounds=$((rounds - 1))
                if [ "$rounds" = 0 ]; then
                    log "no other server answered for a minute: $name starts in its last role"
                    sh /muster/server.sh start "$name"
                    return
                fi
                ;;
            *) sleep 2 ;;
        esac
    done
}

umask 077
rm -f "$runtime/wanted"
: >"$runtime/unwanted"
: >"$runtime/log"
{ password_line muster && password_line repl; } >"$runtime/pgpass"
printf '%s\n' "include '/muster/server.conf'" "include_if_exists '/data/upstream.conf'" \
    "include_if_exists '$runtime/drill.conf'" >"$runtime/postgresql.conf"
[ ! -d /data/pgdata ] || chmod 0700 /data/pgdata
tail -n +1 -F "$runtime/log" 2>/dev/null &

if [ -e "$runtime/held" ]; then
    log "a drill holds $name: the drill's recovery starts it"
else
    bootstrap &
    bootstrap_pid=$!
fi
while [ -z "$ending" ]; do
    if [ -e "$runtime/wanted" ]; then
        # shellcheck disable=SC2046 # words
        env -i PATH="$PATH" LC_ALL=C TZ=UTC postgres "--cluster_name=$name" "--config_file=$runtime/postgresql.conf" \
            --hba_file=/muster/hba.conf -D /data/pgdata '--listen_addresses=*' --port=5432 --unix_socket_directories= \
            $(cat "$runtime/wanted") </dev/null >>"$runtime/log" 2>&1 &
        child=$!
        wait_for "$child"
        child=
        if [ -z "$ending" ] && [ -e "$runtime/wanted" ]; then
            log "PostgreSQL ended unexpectedly: $(tail -n 1 "$runtime/log")"
            # A reconciliation started it, and reports this.
            [ -e /data/reconciling ] || exit 1
            mv "$runtime/wanted" "$runtime/unwanted"
        fi
    else
        sleep 0.1 &
        wait $!
    fi
done
log "$name has ended"
