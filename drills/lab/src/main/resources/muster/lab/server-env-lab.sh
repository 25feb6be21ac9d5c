# Sourced by server.sh: paths and start of a PostgreSQL server in the lab. All servers of a lab store their data on one disk, so their roles can be
# read from their files, whether or not they run.

lab=$here
# The servers' user must be able to read the files created here. Only the lab's owner can enter the lab's directory.
umask 022
. "$lab/settings"
. "$lab/identity.sh"
. "$lab/server-clock.sh"
home=$lab/$name
runtime=$home
data=$home/disk/data
lost=$home/disk/lost
log=$home/log
config=$home/postgresql.conf
copy_port=5433
. "$lab/server-backup.sh"
newline='
'

address_of() {
    case $1 in '' | *[!a-z0-9]*) echo "no server is called $1" >&2 && return 1 ;; esac
    eval "echo \"\$address_$1\""
}

slot_of() {
    echo "$1"
}

address=$(address_of "$name")
listens=$address
# Additional connection parameters for connections to other servers.
login=

is_primary() {
    is_primary_in "$lab/$1/disk/data"
}

timeline_of() {
    timeline_in "$lab/$1/disk/data"
}

# run_on_server OTHER VERB: runs server.sh VERB for another server, on that server's node.
run_on_server() {
    nsenter --net="/proc/$(cat "$lab/$1/holder")/ns/net" sh "$lab/server.sh" "$2" "$1"
}

# Nothing to do in the lab: no supervisor restarts a stopped server, and the roles of other servers are read from their files.
unresponsive=
hold_down() { :; }
stay_down() { :; }
mark_held() { :; }
mark_free() { :; }
claim() { :; }
release() { :; }
end_open() { return 1; }
await_other_servers() { :; }

# launch: starts the postmaster and sets pid. The environment is empty, because PostgreSQL reads PG variables. Settings that must differ between
# servers are given as arguments, because pg_rewind copies every file in the data directory.
launch() {
    [ -e "$config" ] || create_data
    (true >>"$log") 2>/dev/null || log=/dev/null
    # shellcheck disable=SC2046 # no path of the lab's holds a line break, and IFS splits at these alone
    IFS="$newline"
    set -- $(clock_environment)
    unset IFS
    # Only PostgreSQL itself runs with libfaketime: the servers' user could not access what the library creates for a program that runs as root.
    # shellcheck disable=SC2086 # words
    env -i PATH="$PATH" LC_ALL=C TZ=UTC setsid $identity env "$@" \
        "$postgres_folder/postgres" "--cluster_name=$name" "--config_file=$config" \
        "--hba_file=$lab/hba.conf" -D "$data" "--listen_addresses=$address" --port=5432 \
        --unix_socket_directories= ${held:+$without_upstream} ${recovery_target:-} </dev/null >>"$log" 2>&1 8>&- 9>&- &
    pid=$!
    (echo "$pid" >"$home/pid") 2>/dev/null || :
}

# Creates the data directory before the first start, from the template: p1 as the primary, the others as its standbys.
create_data() {
    cp -a --reflink=auto "$lab/template/data" "$data"
    give_to_server "$data"
    for slot in p1 p2 p3; do
        case " $servers " in *" $slot "*) [ "$slot" = "$name" ] || continue ;; esac
        rm -rf "$data/pg_replslot/$slot"
    done
    set_upstream p1
    [ "$name" = p1 ] || as_server touch "$data/standby.signal"
    printf '%s\n' "include '../server.conf'" "max_prepared_transactions = 16" "include 'upstream.conf'" "include_if_exists 'drill.conf'" >"$config"
}

# Sets the password for connections from outside the lab's network. psql reads it from standard input, because every user can see a process's
# arguments.
set_password() {
    printf "ALTER ROLE muster PASSWORD '%s'\n" "$password" |
        timeout 10 "$postgres_folder/psql" -XAtq -w -v ON_ERROR_STOP=1 -h "$address" -p 5432 -U muster -d postgres
    echo "$name: the role muster has the lab's password"
}

# Verbs that exist only in the lab:
#   sh server.sh set-password NAME              sets the lab's password for the role muster, on a primary
#   sh server.sh shift-clock NAME SECONDS       shifts the server's clock forward by SECONDS, or back if negative
#   sh server.sh is-clock-shifted NAME SECONDS  exit 0 if the server's clock differs from its node's by SECONDS
#   sh server.sh reset-clock NAME               resets the server's clock to its node's
#   sh server.sh is-clock-reset NAME            exit 0 if the server is healthy and its clock matches its node's
#   sh server.sh begin-archiving NAME SECONDS   restarts the server with an archive and this archive_timeout; is-archiving checks that
#   sh server.sh end-archiving NAME             reverts that and an unfinished restore, and rejoins the standbys; is-not-archiving checks that
#   sh server.sh base-backup NAME               puts a base backup beside the archive
#   sh server.sh mark NAME                      creates a restore point
#   sh server.sh delete-rows NAME               deletes the writes of the newest run
#   sh server.sh restore NAME [mark]            stops all servers, and restores this one to the end of the archive, or to the restore point
#   sh server.sh set-aside NAME                 stops the server, and moves its data away as lose does
#   sh server.sh return-disk NAME               as rejoin-and-clean, but first gives up an unfinished restore
environment_verb() {
    case $1 in begin-archiving | end-archiving | restore | set-aside | return-disk) lock_data ;; esac
    case $1 in
        set-password) set_password ;;
        shift-clock) shift_clock "$3" ;;
        is-clock-shifted) is_clock_shifted "$3" ;;
        reset-clock) reset_clock ;;
        is-clock-reset) is_clock_reset ;;
        begin-archiving) begin_archiving "$3" ;;
        is-archiving) is_archiving ;;
        end-archiving) end_archiving ;;
        is-not-archiving) is_not_archiving ;;
        base-backup) base_backup ;;
        mark) mark ;;
        delete-rows) delete_rows ;;
        restore) restore "${3:-}" ;;
        set-aside) set_aside ;;
        return-disk) return_disk ;;
        *) unknown_verb ;;
    esac
}
