#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Tests what another user of this machine can access of a lab: other-users.sh TREE OWNER, where TREE is a built copy, and OWNER the id of the user
# who starts the lab. Needs root. Finds every socket on which the lab listens. Prints the failed checks, then
# "launcher: N passed, N failed".
set -u
tree=$1 owner=$2 stranger=64999
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster-others.XXXXXX") || exit 1
chmod 755 "$scratch"
mkdir "$scratch/home"
chown "$owner" "$scratch/home"
. "$here/checks.sh"
unset MUSTER_INSIDE_LAB
export MUSTER_STATE_HOME="$scratch/home/state"

as_owner() { setpriv --reuid="$owner" --regid="$owner" --clear-groups env HOME="$scratch/home" "$@"; }
as_stranger() { setpriv --reuid="$stranger" --regid="$stranger" --clear-groups env HOME=/ PGCONNECT_TIMEOUT=5 "$@"; }
muster() { as_owner "$tree/muster" "$@"; }
trap 'muster lab down >/dev/null 2>&1; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP

# processes: prints the ids of all processes in the lab's PID namespace.
processes() {
    first=$(sed -n 's/^ *"pid" : \([0-9]*\).*/\1/p' "$MUSTER_STATE_HOME/lab/lab.json" | head -n 1)
    for process in /proc/[0-9]*; do
        [ "$process/ns/pid" -ef "/proc/$first/ns/pid" ] && echo "${process#/proc/}"
    done
}

# sockets KIND FIELD: prints "PROCESS ADDRESS" for each socket on which a process of the lab listens, in that process's network namespace. FIELD is
# the position of the address in the output of ss, counted back from the last field.
sockets() {
    processes | while read -r pid; do
        nsenter --net="/proc/$pid/ns/net" ss -Hlnp "$1" 2>/dev/null | grep -F "pid=$pid," | awk -v pid="$pid" -v field="$2" '{ print pid, $(NF - field) }'
    done | sort -u
}

of_this_machine() { [ "/proc/$1/ns/net" -ef /proc/self/ns/net ]; }

# asks_for_password ADDRESS: exit 0 if PostgreSQL listens there and rejects another user without a password, for every role and kind of connection.
asks_for_password() {
    for role in muster repl postgres; do
        for query in '' '?replication=true' '?replication=database' '?password=muster'; do
            as_stranger psql -Xw "postgresql://$role@$1/muster$query" -c 'SELECT 1' >>"$scratch/out" 2>"$scratch/refusal" && return 1
            cat "$scratch/refusal" >>"$scratch/err"
            grep -q 'no password supplied\|password authentication failed' "$scratch/refusal" || return 1
        done
    done
}

ports_ask() {
    sockets -t 2 >"$scratch/tcp"
    while read -r pid address; do
        of_this_machine "$pid" || continue
        ports=$((ports + 1))
        asks_for_password "$address" || { echo "$address is open" >>"$scratch/err" && return 1; }
    done <"$scratch/tcp"
}

namespaces_closed() {
    while read -r pid _; do
        of_this_machine "$pid" && continue
        as_stranger nsenter --net="/proc/$pid/ns/net" true 2>>"$scratch/err" && return 1
    done <"$scratch/tcp"
    return 0
}

files_closed() {
    sockets -x 4 >"$scratch/unix"
    while read -r pid path; do
        # An abstract socket can only be reached from its own network namespace.
        case $path in
            /*) ;;
            @*)
                of_this_machine "$pid" || continue
                echo "$path is open" >>"$scratch/err"
                return 1
                ;;
            *) path=$(readlink "/proc/$pid/cwd")/$path ;;
        esac
        [ -S "$path" ] || { echo "there is no $path" >>"$scratch/err" && return 1; }
        files=$((files + 1))
        as_stranger socat -u OPEN:/dev/null "UNIX-CONNECT:$path" 2>>"$scratch/err" && return 1
    done <"$scratch/unix"
    ! as_stranger ls "$MUSTER_STATE_HOME/lab" 2>>"$scratch/err"
}

with_tools() { as_owner sh -c 'eval "$("$0" lab env)"; "$@"' "$tree/muster" "$@"; }

run muster lab up --postgres 2
check "the lab comes up (owner: $owner)" ended 0
ports=0 files=0
check "another user is asked for a password at every port (owner: $owner)" all ports_ask '[ "$ports" -ge 2 ]'
check "nothing of the lab listens for datagrams (owner: $owner)" same "$(sockets -u 2)" ''
check "another user cannot enter the lab's networks (owner: $owner)" all '[ -s "$scratch/tcp" ]' namespaces_closed
check "another user cannot reach a socket or read a file of the lab (owner: $owner)" all files_closed '[ "$files" -ge 5 ]'

run with_tools etcdctl endpoint health
check "the owner's etcdctl reaches every member (owner: $owner)" all 'ended 0' 'same "$(grep -c "is healthy" "$scratch/err")" 3'
run with_tools sh -c 'for port in "$PGPORT_p1" "$PGPORT_p2"; do psql -XAtwp "$port" -c "SELECT pg_is_in_recovery()"; done'
check "the owner's psql reaches every server (owner: $owner)" all 'ended 0' 'same "$(tr -d "\n" <"$scratch/out")" ft'
sed -n '1s/.*://p' "$MUSTER_STATE_HOME/lab/pgpass" >"$scratch/password"
check "no process shows the password (owner: $owner)" all 'grep -qx ".\{32,\}" "$scratch/password"' \
    '! cat /proc/[0-9]*/cmdline 2>/dev/null | grep -qaFf "$scratch/password"'
if [ "$owner" = 0 ]; then
    run with_tools psql -XAtw -c 'CREATE TEMP TABLE t (line text)' \
        -c "COPY t FROM PROGRAM 'cat /etc/shadow 2>&1; ls $MUSTER_STATE_HOME/lab 2>&1; touch $scratch/owned 2>&1; true' DELIMITER E'\\x01'" -c 'TABLE t'
    check "root's PostgreSQL cannot do what root can" all 'ended 0' '! [ -e "$scratch/owned" ]' '! printed root:' '! printed settings' \
        'same "$(grep -c "Permission denied" "$scratch/out")" 2'
fi

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
