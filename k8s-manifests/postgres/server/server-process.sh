# Sourced by server.sh: the processes of one PostgreSQL server.

# Prints the postmaster's process id. Finds it by its cluster name, in the server's own PID namespace only. A new child process has its parent's
# command line until it sets its own title; it is recognized by its parent, unless it has exited meanwhile.
postmaster() {
    named=$(processes_by_cluster_name)
    for each in $named; do
        parent=$(parent_of "$each")
        [ -z "$parent" ] || printf '%s\n' "$named" | grep -qx "$parent" || echo "$each"
    done
}

processes_by_cluster_name() {
    printf '%s\n' "--cluster_name=$name" | grep -lzFx -f - /proc/[0-9]*/cmdline 2>/dev/null | cut -d / -f 3 || :
}

parent_of() {
    sed 's/^.*) [^ ]* \([0-9]*\) .*/\1/' "/proc/$1/stat" 2>/dev/null || :
}

# Prints the ids of the postmaster and its children, which have the cluster name in their titles, including children that outlived the postmaster.
processes() {
    {
        processes_by_cluster_name
        grep -lzE "^postgres: $name: " /proc/[0-9]*/cmdline 2>/dev/null | cut -d / -f 3 || :
    } | sort -un
}

# await_end SECONDS: waits until all processes of the server have exited.
await_end() {
    give_up=$(($(date +%s) + $1))
    while [ -n "$(processes)" ]; do
        [ "$(date +%s)" -le "$give_up" ] || return 1
        sleep 0.02
    done
}

connect() {
    timeout 1 bash -c 'exec 3<>"/dev/tcp/$0/5432"' "$address" 2>&1
}

# query SERVER SECONDS SQL: runs a query on this or another server and prints one row per line. The search path excludes functions and operators that
# database users created under the names of system ones. A cluster may have no database postgres. Nobody can create a database while another
# connection uses template1, so that it comes last.
query() {
    status=0
    reply=$(query_database postgres "$@") || status=$?
    case $reply in
        *'FATAL:  database "postgres" does not exist')
            status=0
            reply=$(query_database template1 "$@") || status=$?
            ;;
    esac
    [ -z "$reply" ] || printf '%s\n' "$reply"
    return "$status"
}

query_database() {
    PGOPTIONS='-c search_path=pg_catalog' timeout "$3" "$postgres_folder/psql" -XAtq -w -v ON_ERROR_STOP=1 -h "$(address_of "$2")" -p 5432 -U muster -d "$1" -c "$4" 2>&1 8>&- 9>&-
}

# database_of SERVER: prints the database that query uses there.
database_of() {
    if reply=$(query "$1" 5 'SELECT current_database()'); then echo "$reply"; else echo postgres; fi
}

state_of() {
    sed 's/^.*) //; s/ .*//' "/proc/$1/stat" 2>/dev/null || echo gone
}

log_excerpt() {
    tail -n 1 "$log" 2>/dev/null | cut -c 1-400
}

spawn() {
    exec 9<"$runtime"
    flock 9
    pid=$(postmaster)
    if [ -n "$pid" ]; then
        echo "$name: runs already, process $pid"
        exec 9>&-
        return 0
    fi
    if [ -e "$data.half" ]; then
        echo "$name: its data is half rewound: it is copied from a primary (rejoin), and never started" >&2
        return 1
    fi
    if ! await_end 10; then
        echo "$name: its old processes $(processes | tr '\n' ' ')do not end" >&2
        return 1
    fi
    launch
    exec 9>&-
    echo "$name: started, process $pid"
}

await_answer() {
    give_up=$(($(date +%s) + ${1:-30}))
    until answer=$(query "$name" 2 'SELECT 1'); do
        if [ -z "$(postmaster)" ] && [ ! -e "/proc/$pid" ]; then
            echo "$name: ended at once: $(log_excerpt)" >&2
            return 1
        fi
        # After a copy, the server may have much WAL to replay before it accepts connections.
        case $answer in
            *'starting up'* | *'not yet accepting connections'*) give_up=$(($(date +%s) + ${1:-30})) ;;
        esac
        if [ "$(date +%s)" -gt "$give_up" ]; then
            echo "$name: does not answer on $address:5432: $answer; $(log_excerpt)" >&2
            return 1
        fi
        sleep 0.02
    done
}

require_process() {
    pid=$(postmaster)
    if [ -z "$pid" ]; then
        echo "$name: did not run, so nothing was done to it" >&2
        exit 1
    fi
}

# Suspends the postmaster first, so that it cannot start a child that would escape the signal.
signal_server() {
    require_process
    hold_down
    if [ "$1" = KILL ]; then
        kill -STOP "$pid"
        all=$(processes)
        kill -KILL $all 2>/dev/null || :
        echo "$name: SIGKILL sent to process $pid and $(($(echo "$all" | wc -l) - 1)) children"
        return 0
    fi
    kill -s "$1" "$pid"
    if ! await_end 15; then
        echo "$name: process $pid still runs long after SIG$1" >&2
        exit 1
    fi
    echo "$name: process $pid ended after SIG$1"
}

pause() {
    require_process
    mark_held
    kill -STOP "$pid"
    all=$(processes)
    kill -STOP $all 2>/dev/null || :
    echo "$name: SIGSTOP sent to process $pid and $(($(echo "$all" | wc -l) - 1)) children"
}

# A child may exit between being listed and getting the signal.
resume_processes() {
    all=$(processes)
    [ -z "$all" ] || kill -CONT $all 2>/dev/null || :
    mark_free
}

is_paused() {
    pid=$(postmaster)
    if [ -z "$pid" ]; then
        echo "$name: no process: $(log_excerpt)"
        exit 1
    fi
    for each in $(processes); do
        state=$(state_of "$each")
        case $state in
            T | gone) ;;
            *)
                echo "$name: process $each is not stopped, its state is $state"
                exit 1
                ;;
        esac
    done
    if answer=$(query "$name" 0.5 'SELECT 1'); then
        echo "$name: process $pid is stopped, but $address:5432 answers"
        exit 1
    fi
    echo "$name: process $pid and its children are stopped (T), $address:5432 does not answer"
}

answers() {
    pid=$(postmaster)
    if [ -z "$pid" ]; then
        echo "$name: no process: $(log_excerpt)"
        exit 1
    fi
    if ! answer=$(query "$name" 2 'SELECT 1'); then
        echo "$name: process $pid is in state $(state_of "$pid") and does not answer on $address:5432: $answer"
        exit 1
    fi
    echo "$name: process $pid runs and answers on $address:5432"
}

is_down() {
    all=$(processes)
    if [ -n "$all" ]; then
        echo "$name: $(echo "$all" | wc -l) of its processes are left"
        exit 1
    fi
    answer=$(connect || :)
    case $answer in
        *refused*) ;;
        *)
            echo "$name: no process, but $address:5432 does not refuse connections: ${answer:-connected}"
            exit 1
            ;;
    esac
    echo "$name: no process, $address:5432 refuses connections"
}

runs() {
    pid=$(postmaster)
    if [ -z "$pid" ]; then
        echo "$name: no process: $(log_excerpt)"
        exit 1
    fi
    if ! answer=$(connect); then
        echo "$name: process $pid runs, but $address:5432 does not accept connections: $answer"
        exit 1
    fi
    echo "$name: process $pid runs and accepts connections on $address:5432"
}
