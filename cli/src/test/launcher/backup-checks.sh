#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Tests the command backup verify around its restore: the run, --keep, signals, heal and a full disk: backup-checks.sh TREE, where TREE is built.
set -u
muster="$1/muster"
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster backup.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/a state"
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
cd "$scratch" && mkdir work || exit 1

muster() { run "$muster" "$@"; }
dump() { printf '%s\n' '-- PostgreSQL database dump' 'CREATE TABLE orders AS SELECT generate_series(1, 1000) id;' "$@" '-- PostgreSQL database dump complete'; }
no_copy() { [ -z "$(ls work)" ]; }
no_server() { ! grep -qs "${scratch##*.}/work/muster-restore" /proc/[0-9]*/mountinfo; }
loading() { [ -n "$(find work -maxdepth 3 -name loading)" ]; }

# Starts a restore that lasts until it is stopped. A shell's background job would ignore SIGINT.
start_slow() {
    env --default-signal=INT setsid "$muster" backup verify slow.sql --work-dir work >slow.log 2>&1 &
    within 300 loading
}

dump '\! echo >>"'"$scratch"'/shop.sql"' | tee original >shop.sql
muster backup verify shop.sql --work-dir work --keep
check "a dump restores, and stays as it was" all 'ended 0' 'printed "1 000 rows"' 'cmp -s shop.sql original'
run sh -c "$(sed -n 's/^  open the copy *//p' out) -Atc 'SELECT count(*) FROM orders'"
check "a kept copy is private, and opens as printed" all 'printed ^1000' 'same "$(stat -c %a work/*)" 700'
check "the run has metrics" grep -q '^muster_backup_objects{.*kind="row"} 1000 ' "$MUSTER_STATE_HOME/runs/backup-verify/latest/metrics.om"
muster history
check "the history has its row" printed 'shop.sql  *1  *holds'
muster runs show
check "it is the latest run" printed 'The backup restores in'
muster heal
check "heal deletes a kept copy" all 'ended 0' no_copy

dump '\! mkdir -m 0 closed; touch loading' 'SELECT pg_sleep(600);' >slow.sql
start_slow
muster heal
check "heal leaves a running restore alone" all loading '! no_server'
kill -INT -$!
run wait $!
check "Ctrl-C leaves nothing" all 'ended 130' no_server no_copy

start_slow
kill -KILL $!
check "kill -9 ends the server" within 60 no_server
muster heal
check "heal deletes the copy of a killed command" all 'ended 0' no_copy

# on_small_disk MB BACKUP: an ordinary user needs a user namespace to mount, and another one to be themselves again.
on_small_disk() {
    outer='' inner=''
    [ "$(id -u)" = 0 ] || outer=--map-root-user inner="unshare --map-user=$(id -u) --map-group=$(id -g)"
    run unshare --mount $outer sh -c 'mount -t tmpfs -o "size=$1m" tmpfs work && $3 "$0" backup verify "$2" --work-dir work -o json; ls work' "$muster" "$@" "$inner"
}
truncate -s 200M zeros
tar -c zeros | gzip -1 >grows.tar.gz
on_small_disk 100 grows.tar.gz
check "a file that outgrows the disk is stopped" all 'printed space-exhausted' '! printed broken' '! printed ^muster-restore'
on_small_disk 40 shop.sql
check "free space is checked first" printed no-space

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
