#!/bin/sh
# The container's first process. It runs PostgreSQL while the file "wanted" exists. A drill can therefore stop, suspend, rewind and copy PostgreSQL
# in the running container, and neither this script nor the kubelet restarts it meanwhile. If PostgreSQL exits unexpectedly, so does the container,
# and the kubelet restarts it.
set -u
export LC_ALL=C
name=$POD_NAME
passing=/run/muster
child=
comer=
ending=

say() {
    echo "muster: $*"
}

# Prints a line of libpq's password file, in which a colon separates the fields.
password_line() {
    printf '*:*:*:%s:%s\n' "$1" "$(sed 's/[\\:]/\\&/g' "/run/passwords/$1")"
}

# Runs when the pod is terminated: a fast shutdown, in which the standbys still receive all WAL.
end() {
    ending=yes
    rm -f "$passing/wanted"
    [ -z "$comer" ] || kill "$comer" 2>/dev/null
    [ -z "$child" ] || kill -INT "$child" 2>/dev/null
}
trap end TERM INT

# A signal interrupts wait, so this waits again until the process has exited.
wait_for() {
    while kill -0 "$1" 2>/dev/null; do wait "$1"; done
}

# Starts or joins the cluster. If no other server responds for a minute, a former primary starts as primary, although another may have been promoted:
# otherwise two servers that lost power together would wait for each other forever.
come() {
    rounds=6
    while :; do
        sh /muster/server.sh come "$name" && return
        case $? in
            5)
                rounds=$((rounds - 1))
                if [ "$rounds" = 0 ]; then
                    say "nobody else answered for a minute: $name starts as what it was"
                    sh /muster/server.sh start "$name"
                    return
                fi
                ;;
            *) sleep 2 ;;
        esac
    done
}

umask 077
rm -f "$passing/wanted"
: >"$passing/unwanted"
: >"$passing/log"
{ password_line muster && password_line repl; } >"$passing/pgpass"
printf '%s\n' "include '/muster/server.conf'" "include_if_exists '/data/upstream.conf'" \
    "include_if_exists '$passing/drill.conf'" >"$passing/postgresql.conf"
[ ! -d /data/pgdata ] || chmod 0700 /data/pgdata
tail -n +1 -F "$passing/log" 2>/dev/null &

if [ -e "$passing/held" ]; then
    say "a drill holds $name: it is started when that heals"
else
    come &
    comer=$!
fi
while [ -z "$ending" ]; do
    if [ -e "$passing/wanted" ]; then
        # shellcheck disable=SC2046 # words
        env -i PATH="$PATH" LC_ALL=C TZ=UTC postgres "--cluster_name=$name" "--config_file=$passing/postgresql.conf" \
            --hba_file=/muster/hba.conf -D /data/pgdata '--listen_addresses=*' --port=5432 --unix_socket_directories= \
            $(cat "$passing/wanted") </dev/null >>"$passing/log" 2>&1 &
        child=$!
        wait_for "$child"
        child=
        if [ -z "$ending" ] && [ -e "$passing/wanted" ]; then
            say "PostgreSQL ended unexpectedly: $(tail -n 1 "$passing/log")"
            # A reconciliation started it, and reports this.
            [ -e /data/reconciling ] || exit 1
            mv "$passing/wanted" "$passing/unwanted"
        fi
    else
        sleep 0.1 &
        wait $!
    fi
done
say "$name has ended"
