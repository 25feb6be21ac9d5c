# Sourced by server.sh: a throw-away copy of this server's data, on which a salvage is tried before somebody applies it to the primary.

trial_files=trial

# Selects a function that might open a connection: one in an untrusted language, or in C and not of PostgreSQL's own extensions without network.
connecting="SELECT oid::regprocedure || ' in ' || current_database() FROM pg_proc p, LATERAL (SELECT lanname, lanpltrusted FROM pg_language WHERE oid = prolang) l
    WHERE oid >= 16384 AND (lanname NOT IN ('internal', 'c', 'sql') AND NOT lanpltrusted
        OR lanname = 'c' AND replace(probin, '\$libdir/', '') NOT IN ('btree_gin', 'btree_gist', 'citext', 'cube', 'earthdistance', 'fuzzystrmatch',
            'hstore', '_int', 'isn', 'ltree', 'pg_buffercache', 'pg_stat_statements', 'pg_trgm', 'pgcrypto', 'seg', 'tablefunc', 'unaccent', 'uuid-ossp'))
    LIMIT 1"

# A container may not leave its network. The trial goes on there if no database has a function that could use it.
require_no_connections() {
    copy_psql -XAtqc 'SELECT datname FROM pg_database WHERE datallowconn' >"$runtime/trial.names"
    while IFS= read -r database; do
        if ! found=$(copy_psql -XAtqc "$connecting" 2>&1) || [ -n "$found" ]; then
            echo "$name: a container cannot cut a server off its network, and this might use it: $found" >&2
            end_copy
            exit 9
        fi
    done <"$runtime/trial.names"
    rm -f "$runtime/trial.names"
}

# Copies a running standby's data and starts a primary on it that has no network: constraints and types can call functions that reach others.
trial_begin() {
    copy=$home/trial
    end_copy
    room=$(space_for_copy "$data")
    size=$(du -sB1 "$data" | cut -f 1)
    if [ "$size" -gt "${room#* }" ]; then
        echo "$name: a copy of its data takes $size bytes, and ${room#* } are free" >&2
        exit 9
    fi
    mkdir -m 700 "$copy"
    chown --reference="$data" "$copy"
    if ! response=$(as_server "$postgres_folder/pg_basebackup" --pgdata="$copy" --wal-method=stream --checkpoint=fast --no-sync --no-manifest \
        --dbname="host=$address port=5432 user=repl" 2>&1); then
        echo "$name: no copy of its data can be made: $(failure_reason)" >&2
        end_copy
        exit 9
    fi
    rm -f "$copy/standby.signal" "$copy/recovery.signal"
    from=$data
    isolation='unshare --net --'
    unshare --net true 2>/dev/null || isolation=
    run_on_socket --fsync=off --autovacuum=off
    [ -n "$isolation" ] || require_no_connections
    as_server mkdir "$copy/$trial_files"
    echo "$name: a throw-away server has a copy of its data"
}

# trial_add FILE TEXT: appends a part of a compressed file, encoded in base64.
trial_add() {
    copy=$home/trial
    printf '%s' "$2" | base64 -d | as_server sh -c 'cat >>"$1"' sh "$copy/$trial_files/$1"
}

# trial_run DATABASE FILE: runs a compressed file, prints the last lines of its output and of its errors, and returns psql's exit status.
trial_run() {
    copy=$home/trial
    database=$1
    response=0
    as_server gzip -dc "$copy/$trial_files/$2" | copy_psql -X -v VERBOSITY=terse -f - >"$runtime/trial.out" 2>"$runtime/trial.err" || response=$?
    tail -n 200 "$runtime/trial.out"
    head -n 2000 "$runtime/trial.err" >&2
    rm -f "$runtime/trial.out" "$runtime/trial.err"
    exit "$response"
}

trial_end() {
    copy=$home/trial
    end_copy
}
