#!/bin/sh
# Runs PostgreSQL on a restored copy, within the sandbox.
#
#   serve BIN                        runs the server, with its log on standard output
#   add-superuser BIN USER DATABASE  creates the role while no server runs
#   open BIN USER DATABASE [WORD...] starts the server, and runs psql with these arguments
set -eu
verb=$1 bin=$2
export PGHOST=/copy PGUSER="$3" PGDATABASE="$4"
shift 4
config=--config_file=/settings/postgresql.conf

# Each start has a PID namespace of its own, in which PostgreSQL's lock files mean nothing.
exec 9</copy
flock -w 5 9 || { echo "the copy is open already" >&2 && exit 1; }
rm -f data/postmaster.pid .s.PGSQL.5432.lock

case $verb in
    serve) exec "$bin/postgres" "$config" 2>&1 ;;
    add-superuser) echo "CREATE ROLE $PGUSER SUPERUSER LOGIN" | "$bin/postgres" --single "$config" "$PGDATABASE" ;;
    open)
        "$bin/pg_ctl" start --silent --timeout=3600 --pgdata=data --log=log --options="$config"
        trap '"$bin/pg_ctl" stop --silent --pgdata=data' EXIT
        # Without hot_standby, pg_ctl does not wait for the end of crash recovery.
        while [ -e data/postmaster.pid ] && ! "$bin/pg_isready" --quiet; do sleep 0.1; done
        PGCLIENTENCODING=UTF8 "$bin/psql" --pset=pager=off "$@"
        ;;
esac
