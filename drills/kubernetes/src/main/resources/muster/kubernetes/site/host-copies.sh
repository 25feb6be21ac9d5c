# Included before host-server.sh: the copies of replaced data, and the throw-away copy on which a salvage is tried.

# Prints the folders that have copies: each is next to the data directory of a server.
copy_folders() {
    for each in $(postmasters); do
        folder=$(readlink "/proc/$each/cwd")
        echo "${folder%/*}"
    done | sort -u
}

# Prints each copy's name and its size in bytes.
kept() {
    copy_folders | while IFS= read -r folder; do
        for copy in "$folder"/kept-[0-9]*; do
            case $copy in *.part) continue ;; esac
            [ ! -d "$copy" ] || echo "${copy##*/} $(size_of "$copy")"
        done
    done
}

delete_kept() {
    case $1 in
        */* | *.part) ;;
        kept-[0-9]*)
            copy_folders | while IFS= read -r folder; do rm -rf "${folder:?}/$1"; done
            return 0
            ;;
    esac
    fail "there is no copy $1"
}

# start_copy ROLE OPTION...: starts a server on $copy that has no network, with its socket in $trial. Exit 1 if it does not start.
start_copy() {
    role=$1
    shift
    mkdir -m 700 "$trial"
    echo 'local all all trust' >"$trial/hba.conf"
    : >"$trial/postgresql.conf"
    chown -R --reference="$copy" "$trial"
    # The copy may have a configuration of the primary, which can start libraries and programs.
    as_owner rm -f "$copy/postgresql.auto.conf"
    unshare --net -- runuser -u "$owner" -- setsid --fork "$program" -D "$copy" -c config_file="$trial/postgresql.conf" -c hba_file="$trial/hba.conf" \
        -c port=1 -c listen_addresses= -c unix_socket_directories="$trial" -c fsync=off -c autovacuum=off -c max_prepared_transactions=100 "$@" \
        </dev/null >"$trial/log" 2>&1 8>&-
    give_up=$(($(date +%s) + 60))
    until copy_psql template1 "$role" -XAtqc 'SELECT 1' >/dev/null 2>&1; do
        [ "$(date +%s)" -le "$give_up" ] || return 1
        sleep 0.1
    done
}

# copy_psql DATABASE ROLE ARGUMENT...
copy_psql() {
    in=$1
    role=$2
    shift 2
    as_owner env PGDATABASE="$in" "${program%/*}/psql" -h "$trial" -p 1 -U "$role" "$@"
}

end_copy() {
    if [ -e "$copy/postmaster.pid" ]; then
        pid=$(head -n 1 "$copy/postmaster.pid")
        kill -QUIT "$pid" 2>/dev/null || :
        while [ -e "/proc/$pid/cwd" ]; do sleep 0.05; done
    fi
    rm -rf "$copy" "$trial"
}

# open_kept ROLE NAME [ARGUMENT...]: runs psql with these arguments on a second copy of a copy, read-only, until psql ends.
open_kept() {
    role=$1
    name=$2
    shift 2
    kept=
    for each in $(postmasters); do
        folder=$(readlink "/proc/$each/cwd")
        [ -e "${folder%/*}/$name/PG_VERSION" ] || continue
        kept=${folder%/*}/$name
        program=$(readlink "/proc/$each/exe")
        program=${program%' (deleted)'}
    done
    [ -n "$kept" ] || fail "there is no copy $name next to the data of a running server"
    exec 7<"$kept"
    flock -n 7 || fail "$name is open already"
    owner=$(stat -c %U "$kept")
    home=$(getent passwd "$owner" | cut -d : -f 6)
    data=$kept
    size=$(size_of "$kept")
    free_space
    [ "$size" -lt "$free" ] || fail "a second copy takes $(megabytes "$size"), and $(megabytes "$free") are free"
    trial=/run/muster-open-${name#kept-}
    copy=${kept%/*}/open-${name#kept-}
    end_copy
    trap end_copy EXIT
    trap 'exit 129' HUP
    trap 'exit 143' TERM
    # Ctrl-C cancels a query of psql.
    trap : INT
    cp -a --reflink=auto "$kept" "$copy"
    rm -f "$copy/standby.signal" "$copy/recovery.signal" "$copy/postmaster.pid"
    start_copy "$role" -c default_transaction_read_only=on -c archive_mode=off ||
        fail "no server starts on a copy: $(tail -n 1 "$trial/log")"
    [ $# -gt 0 ] || echo "$host: $name is open, read-only; \\q closes it" >&2
    database=$(copy_psql template1 "$role" -XAtqc "SELECT datname FROM pg_database WHERE datname = 'postgres'")
    copy_psql "${database:-template1}" "$role" "$@"
}

trial=/run/muster-trial

cannot_try() {
    echo "$host: $*" >&2
    trial_end
    exit 9
}

# trial_begin SUPERUSER LOGIN...: copies the data of the primary and starts a second primary on it that has no network: constraints and types can
# call functions that reach other machines. Its port keeps it apart from the host's own servers.
trial_begin() {
    copy=${data%/*}/trial
    write trial "$copy"
    write superuser "$1"
    shift
    trial_end
    unshare --net true 2>/dev/null || cannot_try 'the host does not let it run a server without a network'
    size=$(size_of "$data")
    free_space
    [ "$size" -lt "$free" ] || cannot_try "a copy of its data takes $(megabytes "$size"), and $(megabytes "$free") are free"
    login "$@"
    as_owner mkdir "$copy" 2>/dev/null || { mkdir "$copy" && chown --reference="$data" "$copy"; }
    response=$(as_owner "${program%/*}/pg_basebackup" --pgdata="$copy" --wal-method=stream --checkpoint=fast --no-sync --no-password 2>&1) ||
        cannot_try "no copy can be made: $(failure_reason)"
    start_copy "$(cat "$record/superuser")" || cannot_try "no server starts on a copy: $(tail -n 1 "$trial/log")"
}

# trial_add FILE TEXT: appends a part of a compressed file, encoded in base64.
trial_add() {
    printf '%s' "$2" | base64 -d >>"$(cat "$record/trial")/$1"
}

# trial_run DATABASE FILE: runs a compressed file, prints the last lines of its output and of its errors, and returns psql's exit status.
trial_run() {
    copy=$(cat "$record/trial")
    response=0
    gzip -dc "$copy/$2" | copy_psql "$1" "$(cat "$record/superuser")" -X -v VERBOSITY=terse -f - >"$copy/trial.out" 2>"$copy/trial.err" || response=$?
    tail -n 200 "$copy/trial.out"
    head -n 2000 "$copy/trial.err" >&2
    exit "$response"
}

trial_end() {
    copy=$(cat "$record/trial")
    end_copy
}
