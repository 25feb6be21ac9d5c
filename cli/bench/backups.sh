#!/bin/sh
# Compares the restore of `muster backup verify` with the same tools by hand, and prints Muster's peak memory.
#
#   sh cli/bench/backups.sh [MB [RUNS [KIND...]]]     defaults: 1000, 3, and the kinds dump custom plain tar
#
# Needs four times that much space in TMPDIR. Both sides end with the first write, and run with fsync. The times are medians.
set -eu
muster=$(cd "$(dirname "$0")/../.." && pwd)/muster
megabytes=${1:-1000} runs=${2:-3}
if [ $# -gt 2 ]; then shift 2; else set -- dump custom plain tar; fi
work=$(mktemp -d "${TMPDIR:-/var/tmp}/muster-bench.XXXXXX")
cd "$work"
PATH=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1):$PATH
export MUSTER_STATE_HOME="$work/state" PGHOST="$work" PGUSER=postgres PGDATABASE=postgres PGPORT=5432

# server SCRIPT: runs it as a user that PostgreSQL accepts.
server() {
    set -- sh -ec "create() { initdb -D \$1 -U postgres -A trust -E UTF8 --locale=C.UTF-8 --no-sync; }
        start() { pg_ctl start -t 3600 -D \$1 -l log -o \"-h '' -k $work \$2\"; }
        $1"
    [ "$(id -u)" != 0 ] || set -- setpriv --reuid=postgres --regid=postgres --clear-groups "$@"
    "$@" >/dev/null
}
stop() { [ ! -e "$1/postmaster.pid" ] || server "pg_ctl stop -m ${2:-immediate} -D $1"; }
median() { sort -n "$1" | sed -n "$(((runs + 1) / 2))p"; }
trap 'stop live; stop copy; rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
[ "$(id -u)" != 0 ] || chown postgres .

# A row takes 1 kB.
server "create live; start live '-F -c wal_level=minimal -c max_wal_senders=0'
    psql -c 'CREATE TABLE orders AS SELECT id, repeat(md5(id::text), 30) item FROM generate_series(1, ${megabytes}000) id' \
        -c 'ALTER TABLE orders ADD PRIMARY KEY (id)'"
stop live fast

printf '%-8s %8s %10s %10s %6s %10s\n' kind MB 'by hand s' 'Muster s' ratio 'peak MB'
for kind; do
    case $kind in
        dump) take='pg_dump | gzip -1 >backup' restore='create copy; start copy; gzip -dc <backup | psql -v ON_ERROR_STOP=1' ;;
        custom) take='pg_dump -Fc -Z1 >backup' restore='create copy; start copy; pg_restore -e -d postgres backup' ;;
        plain) take='pg_basebackup -c fast -D backup' restore='cp -R backup copy; start copy' ;;
        tar)
            take='pg_basebackup -c fast -Ft -Z1 -D backup'
            restore='mkdir -m 700 copy; tar -C copy -xf backup/base.tar.gz; tar -C copy/pg_wal -xf backup/pg_wal.tar*; start copy'
            ;;
        *) echo "unknown kind: $kind" >&2 && exit 64 ;;
    esac
    rm -rf backup by-hand by-muster peaks
    server "start live -F; $take"
    stop live fast
    for _ in $(seq "$runs"); do
        sync
        began=$(date +%s%N)
        server "$restore; psql -c 'CREATE TABLE written ()'"
        echo $(($(date +%s%N) - began)) >>by-hand
        stop copy
        rm -rf copy
        sync
        "$muster" backup verify backup --work-dir . -o json >report 2>progress &
        while grep -s VmHWM "/proc/$!/status" >>peaks; do sleep 0.5; done
        wait $! || { cat report progress >&2 && exit 1; }
        sed -n 's/.*"restore_*[nN]anos" *: *\([0-9]*\).*/\1/p' report >>by-muster
    done
    awk -v kind="$kind" -v mb="$megabytes" -v hand="$(median by-hand)" -v own="$(median by-muster)" '$2 > peak { peak = $2 }
        END { printf "%-8s %8d %10.1f %10.1f %6.2f %10d\n", kind, mb, hand / 1e9, own / 1e9, own / hand, peak / 1000 }' peaks
done
