#!/bin/sh
# Turns a PostgreSQL server on a plain host into a standby of another server, step by step. Runs as root. Each step can be repeated.
# Paths, the account and the systemd service are read from the running server, and recorded for the steps that need them while it is stopped.
#
#   facts HOST PORT                     prints facts about the server on this port, one "name value" per line; changes nothing
#   space HOST PORT                     prints the least free space, in bytes, of the server's file systems, and the folder there
#   programs HOST PORT                  prints the server's parent process, and all programs that run; changes nothing
#   supports_faults HOST PORT           prints the systemd service and the bytes of the server; fails if no fault can be injected into it; changes nothing
#   remember HOST PORT                  records these facts for host-postgres.sh
#   peer HOST NAME SLOT LINES LOGIN...  records how this server logs in at another one for replication, with its slot and settings there
#   check HOST PORT BYTES               records these facts; fails if a later step could not work; BYTES is the size of the other server's data
#   find_address HOST PORT ADDRESS...   prints the first of these addresses at which another server accepts connections
#   reaches HOST MODE LOGIN...          exit 0 if another server accepts the login; MODE is sql to print a database, or replication to print IDENTIFY_SYSTEM
#   end HOST                            shuts the server down; it cannot start as a primary afterwards
#   keep-as HOST NAME                   copies its data, with WAL and tablespaces, to a directory of this name next to it, and prints the path
#   recorded HOST NAME                  prints one of the recorded facts, such as primary_conninfo; exit 1 if there is none
#   hold HOST                           starts the server read-only, without a primary
#   rewind-to HOST MODE LOGIN...        runs pg_rewind; MODE is run or dry-run; exit 9 if pg_rewind refuses or fails
#   copy-of HOST SLOT LOGIN...          replaces the data by a pg_basebackup that uses this replication slot
#   standby-of HOST LINE...             starts the server as a standby with these lines in postgresql.auto.conf
#   runs HOST                           prints the progress of recovery; exit 1 and the end of the server's log if it does not run
#   forget HOST                         deletes the recorded facts
#   kept HOST                           prints the name and the size of each copy next to the data of the running servers
#   delete-kept HOST NAME               deletes such a copy
#   open HOST ROLE NAME [WORD...]       runs psql with these arguments on a read-only server that has the data of such a copy
#   trial-begin HOST ROLE LOGIN...      starts a throw-away server without a network on a copy of the primary's data; exit 9 if that is impossible
#   trial-add HOST FILE TEXT            appends to a compressed file; TEXT is in base64
#   trial-run HOST DATABASE FILE        runs this file with psql
#   trial-end HOST                      stops that server and deletes its data
#
# LOGIN is a list of libpq's variables, such as PGHOST=10.0.0.2. They are passed on in the environment, because other accounts see arguments.
set -eu
export LC_ALL=C
umask 077
cd /
verb=$1
host=$2
shift 2
# A machine with several servers has a record for each. Drills use the first one, and run only on machines with one server.
[ "$verb" != remember ] || rm -rf "$record-$host"
if [ -d "$record-$host" ] || { [ "$verb" != remember ] && [ -s "$record/host" ] && [ "$(cat "$record/host")" != "$host" ] && [ ! -d "$record/peers" ]; }; then
    record=$record-$host
fi

remember() {
    find_server "$1" || no_server "$1"
    record_facts
}

peer() {
    peer=$record/peers/$1
    mkdir -p "$peer"
    printf '%s\n' "$2" >"$peer/slot"
    printf '%s\n' "$3" >"$peer/lines"
    shift 3
    printf '%s\n' "$@" >"$peer/login"
}

find_address() {
    port=$1
    shift
    for address; do
        case " $(hostname -I) " in *" $address "*) continue ;; esac
        if "${program%/*}/pg_isready" -q -t 2 -h "$address" -p "$port"; then
            echo "$address"
            return 0
        fi
    done
    fail "no connection to port $port of $*"
}

reaches() {
    mode=$1
    shift
    login "$@"
    case $mode in
        sql) database ;;
        replication) as_owner "${program%/*}/psql" -XAtqw -d replication=true -c IDENTIFY_SYSTEM ;;
    esac
}

# Prints a database of the other server that accepts the login. Nobody can create a database while another connection uses template1, so that it
# comes last.
database() {
    refusal=
    for each in postgres template1; do
        if answer=$(as_owner "${program%/*}/psql" -XAtqw -d "dbname=$each" -c 'SELECT current_database()' 2>&1); then
            echo "$answer"
            return 0
        fi
        refusal=${refusal:-$answer}
    done
    printf '%s\n' "$refusal" >&2
    return 2
}

end() {
    stop
    echo "$host: PostgreSQL is stopped"
}

# Settings of the operator could end recovery or fetch the other server's timeline from an archive. These options override them.
hold() {
    stop
    as_owner touch "$data/standby.signal"
    launch -c primary_conninfo= -c primary_slot_name= -c restore_command= -c archive_cleanup_command= -c recovery_end_command= -c archive_mode=off \
        -c recovery_target_timeline=current -c recovery_target= -c recovery_target_lsn= -c recovery_target_name= -c recovery_target_time= \
        -c recovery_target_xid= -c hot_standby=on -c unix_socket_directories=
    write held "$pid"
    echo "$host: starts read-only, without a primary"
}

rewind_to() {
    mode=$1
    shift
    stop
    if [ ! -e "$data/PG_VERSION" ]; then
        echo 'an earlier pg_rewind did not finish'
        exit 9
    fi
    target=$data
    dry=--dry-run
    if [ "$mode" = run ]; then
        move_aside
        target=$half
        dry=--progress
    fi
    login "$@"
    if ! response=$(database 2>&1) ||
        ! response=$(as_owner "${program%/*}/pg_rewind" "$dry" --target-pgdata="$target" --source-server="dbname=$response" 2>&1); then
        printf '%s\n' "$response" | grep -v '^$' | tail -n 1 | sed 's/^pg_rewind: //'
        exit 9
    fi
    [ "$mode" != run ] || move_back "$half"
    printf '%s\n' "$response" | grep -E 'diverged|common checkpoint|no rewind' | sed 's/^pg_rewind: //'
}

runs() {
    [ -n "$(processes)" ] || fail "PostgreSQL ended: $(log_excerpt)"
    for each in $(processes); do
        tr '\0' ' ' <"/proc/$each/cmdline" 2>/dev/null | grep -o 'startup.*' || :
    done
}

recorded() {
    cat "$record/$1"
}

forget() {
    rm -rf "$record"
}

case $verb in
    facts | space | programs | supports-faults | remember | check | kept | delete-kept) ;;
    open)
        open_kept "$@"
        exit
        ;;
    peer | find-address | reaches | end | keep-as | hold | rewind-to | copy-of | standby-of | runs | recorded | forget | trial-begin | trial-add | trial-run | trial-end) load_facts ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
# Two processes of Muster must not change the server at the same time.
if [ "$verb" != space ] && [ "$verb" != programs ] && [ "$verb" != supports-faults ] && [ -d "$record" ]; then
    exec 8<"$record"
    flock 8
fi
"$(printf %s "$verb" | tr - _)" "$@"
