# Sourced by server.sh: paths and start of a PostgreSQL server in a pod. Its data is on the pod's persistent volume claim. Temporary files are on a
# volume that is deleted with the pod, and with it everything that a drill left there.
#
# Only the container's first process starts PostgreSQL, so that PostgreSQL always belongs to the container. Two files control it:
#   $runtime/wanted  exists while PostgreSQL should run; contains additional command-line arguments. Otherwise the same file is called unwanted:
#                    renaming it starts a server even if no file can be created
#   $runtime/held    exists while a drill holds the server: nothing else may start it, and the liveness probe always succeeds

home=/data
runtime=/run/muster
data=$home/pgdata
lost=$home/lost
log=$runtime/log
config=$runtime/postgresql.conf
copy_port=5433
identity=
postgres_folder=$(dirname "$(command -v postgres)")
listens='*'
login=" passfile=$runtime/pgpass"
export PGPASSFILE="$runtime/pgpass"
# How long to wait for responses from the other servers before their roles count as unknown.
patience_seconds=10
dns_seconds=60

as_server() {
    "$@"
}

# The names of the StatefulSet's pods.
servers=
ordinal=0
while [ "$ordinal" -lt "$SERVERS" ]; do
    servers="$servers ${name%-*}-$ordinal"
    ordinal=$((ordinal + 1))
done

address_of() {
    echo "$1.$SERVICE"
}

slot_of() {
    echo "$1" | tr '.-' '__'
}

address=$(address_of "$name")

# resolves SERVER: exit 0 if the cluster's DNS resolves the pod's name.
resolves() {
    getent ahostsv4 "$(address_of "$1")" >/dev/null
}

# is_absent OTHER: exit 0 if that pod does not exist, and so is no primary. A DNS that lacks this pod's own name too is out of reach, and
# shows nothing.
is_absent() {
    ! resolves "$1" && resolves "$name" && ! resolves "$1"
}

# is_primary SERVER: reads this server's role from its files, and asks another server for its role, because its files are not accessible here.
is_primary() {
    if [ "$1" = "$name" ]; then
        is_primary_in "$data"
        return
    fi
    ! is_absent "$1" || return 1
    if recovering=$(query "$1" 2 'SELECT pg_is_in_recovery()'); then
        [ "$recovering" = f ]
        return
    fi
    unresponsive="$unresponsive $1"
    return 1
}

timeline_of() {
    if [ "$1" = "$name" ]; then
        timeline_in "$data"
        return
    fi
    timeout 3 "$postgres_folder/psql" -XAtq -w "host=$(address_of "$1") port=5432 user=muster replication=database dbname=$(database_of "$1")" \
        -c IDENTIFY_SYSTEM 2>/dev/null 8>&- 9>&- | cut -d '|' -f 2 | grep -x '[0-9][0-9]*' || echo 0
}

# await_other_servers: runs before a former primary may start. A server that does not respond may be the new primary; starting would cause a split brain.
await_other_servers() {
    # After a partition, or without its own node, the cluster's DNS returns later than the network.
    until_then=$(($(date +%s) + dns_seconds))
    until resolves "$name" || [ "$(date +%s)" -ge "$until_then" ]; do sleep 0.5; done
    until_then=$(($(date +%s) + patience_seconds))
    while :; do
        unresponsive=
        find_other_primary
        [ -z "$other_primary" ] && [ -n "$unresponsive" ] || return 0
        [ "$(date +%s)" -lt "$until_then" ] || break
        sleep 0.5
    done
    echo "$name: was the primary, and$unresponsive does not answer and may be the primary now: nothing was changed" >&2
    exit 5
}
unresponsive=

run_on_server() {
    echo "$name: $1 is another pod: $2 it there" >&2
    return 1
}

hold_down() {
    mark_held
    stay_down
}

stay_down() {
    [ ! -e "$runtime/wanted" ] || mv "$runtime/wanted" "$runtime/unwanted"
}

mark_held() {
    : >"$runtime/held"
}

mark_free() {
    rm -f "$runtime/held"
}

# end_open COPY: ends an earlier psql session on the copy. When the connection of kubectl exec breaks, its program goes on in the pod for ever.
end_open() {
    for each in /proc/[0-9]*; do
        case $(tr '\0' ' ' 2>/dev/null <"$each/cmdline" || :) in
            "sh /muster/server.sh open $name $1 "*) [ "${each#/proc/}" = $$ ] || kill -s TERM -- "-${each#/proc/}" 2>/dev/null || : ;;
        esac
    done
}

# While a reconciliation replaces the server's data, the container must not rejoin the cluster by itself: it would rewind data that may not be saved.
claim() {
    : >"$claimed"
}

release() {
    rm -f "$claimed"
}
claimed=$home/reconciling

# launch: makes the container's first process start the postmaster, and sets pid.
launch() {
    # Removes the hold, so that it does not apply to the next start of the container.
    mark_free
    stay_down
    printf '%s' "${held:+$without_upstream}" >"$runtime/unwanted"
    mv "$runtime/unwanted" "$runtime/wanted"
    rounds=100
    while pid=$(postmaster) && [ -z "$pid" ] && [ "$rounds" -gt 0 ]; do
        rounds=$((rounds - 1))
        sleep 0.05
    done
    pid=${pid:-0}
}

sql_text() {
    sed "s/'/''/g; 1s/^/'/; \$s/\$/'/" "/run/passwords/$1"
}

# Creates the data directory of a new cluster with initdb, under another name until it is complete.
create_data() {
    if grep -qx change-me /run/passwords/muster /run/passwords/repl; then
        echo "$name: the passwords are still those of the example: write your own into passwords.env, and apply again" >&2
        exit 1
    fi
    rm -rf "$data.new"
    initdb --pgdata="$data.new" --username=muster --auth=scram-sha-256 --pwfile=/run/passwords/muster --encoding=UTF8 \
        --locale=C.UTF-8 --data-checksums --no-instructions >"$runtime/initdb.log" 2>&1 || {
        echo "$name: initdb failed: $(tail -n 1 "$runtime/initdb.log")" >&2
        exit 1
    }
    postgres --single -j -c password_encryption=scram-sha-256 -D "$data.new" template1 >"$runtime/initdb.log" 2>&1 <<END || {
CREATE ROLE repl REPLICATION LOGIN PASSWORD $(sql_text repl);

CREATE DATABASE muster;

END
        echo "$name: its roles cannot be made: $(tail -n 1 "$runtime/initdb.log")" >&2
        exit 1
    }
    sync -f "$data.new"
    mv "$data.new" "$data"
    set_upstream "$name"
    echo "$name: initialized a new data directory: no other server has data"
}

# bootstrap: runs when the container starts. The cluster's first pod creates the data; every later one copies it from the primary. If another server was
# promoted, a former primary rejoins as its standby.
bootstrap() {
    if [ -e "$claimed" ]; then
        echo "$name: a reconciliation has stopped it: continue with muster reconcile, or delete $claimed to give that up" >&2
        exit 1
    fi
    if [ -e "$lost" ]; then
        rejoin_and_clean
        return
    fi
    if [ -e "$data/PG_VERSION" ]; then
        rejoin
        return
    fi
    resolves "$name" || {
        echo "$name: the cluster's DNS does not know it yet" >&2
        exit 1
    }
    find_other_primary
    if [ -n "$other_primary" ]; then
        copy_from_primary
        return
    fi
    for other in $servers; do
        if [ "$other" != "$name" ] && ! is_absent "$other"; then
            echo "$name: has no data, and $other does not answer as a primary: waiting for one" >&2
            exit 1
        fi
    done
    case $name in
        *-0) ;;
        *)
            echo "$name: has no data, and there is no primary" >&2
            exit 1
            ;;
    esac
    create_data
    start_in_last_role
}

# Prints what a drill needs to know about a pod before it begins.
survey() {
    [ ! -e "$runtime/held" ] || { echo "$name: a drill holds it: it was not healed" && exit 1; }
    if [ -e "$data" ]; then echo "used_bytes=$(du -sB1 "$data" 2>/dev/null | cut -f 1)"; else echo used_bytes=0; fi
    echo "free_bytes=$(df --output=avail -B1 "$home" | tail -n 1 | tr -d ' ')"
}

# Verbs that exist only in a pod:
#   sh server.sh bootstrap NAME  starts or joins the cluster, when the container starts
#   sh server.sh survey NAME     prints used and free disk space as NAME=VALUE; exit 1 if an earlier drill still holds the server
#   sh server.sh password NAME   prints the password of the role muster
environment_verb() {
    case $1 in
        bootstrap)
            lock_data
            bootstrap
            ;;
        survey) survey ;;
        password) cat /run/passwords/muster ;;
        *) unknown_verb ;;
    esac
}
