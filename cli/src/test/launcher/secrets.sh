#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Tests that Muster does not leak secrets: secrets.sh TREE, where TREE is a built copy. Puts a different secret into each place from which Muster may
# read one. Then runs a drill, status, doctor and reconcile, and searches for the secrets in all files and output of Muster, and in the arguments of
# every process that ran meanwhile. Prints the failed checks, then "launcher: N passed, N failed".
set -u
umask 022
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster-secrets.XXXXXX") || exit 1
. "$here/checks.sh"
. "$tree/cli/launcher/jdk.sh"
find_jdk java || exit 1
code=0
unset MUSTER_INSIDE_LAB
mkdir "$scratch/home" "$scratch/temporary" "$scratch/printed"
export MUSTER_STATE_HOME="$scratch/state" HOME="$scratch/home" TMPDIR="$scratch/temporary"
export MUSTER_JAVA_OPTIONS="-Djava.io.tmpdir=$TMPDIR -Duser.home=$HOME"
watcher='' cluster=''
leave() {
    # shellcheck disable=SC2086 # there may be none
    kill $watcher $cluster 2>/dev/null
    "$tree/muster" lab down >/dev/null 2>&1
    rm -rf "$scratch"
}
trap leave EXIT
trap 'exit 143' TERM INT HUP

# muster ARGUMENTS...: runs muster and keeps its output.
commands=0
muster() {
    run "$tree/muster" "$@"
    commands=$((commands + 1))
    cat "$scratch/out" "$scratch/err" >"$scratch/printed/$commands"
}

# secret PLACE: prints a new secret, and records it in plain text and in base64.
: >"$scratch/secrets"
secret() {
    new="$1-$(od -An -N 12 -tx1 /dev/urandom | tr -d ' \n')"
    printf '%s\n%s\n' "$new" "$(printf %s "$new" | base64 -w 0)" >>"$scratch/secrets"
    echo "$new"
}
in_environment=$(secret environment)
in_password_file=$(secret password-file)
in_kubeconfig=$(secret kubeconfig)
in_pod=$(secret pod)
in_address=$(secret address)
ssh-keygen -q -t ed25519 -N '' -C '' -f "$HOME/key"
sed -n 3p "$HOME/key" >>"$scratch/secrets"

# Records process arguments that contain a secret: every user of the machine can read them.
: >"$scratch/arguments"
while :; do
    grep -a -l -F -f "$scratch/secrets" /proc/[0-9]*/cmdline 2>/dev/null | while read -r file; do tr '\0' ' ' <"$file"; done >>"$scratch/arguments"
    sleep 0.05
done 2>/dev/null &
watcher=$!
shown=$(secret shown)
sh -c 'sleep 10; :' "$shown" &
control=$!
check "a secret among a process's arguments is noticed" within 10 grep -q -F "$shown" "$scratch/arguments"
kill "$control"

muster lab up --postgres 2
eval "$("$tree/muster" lab env)"
psql=$(command -v psql || ls /usr/lib/postgresql/*/bin/psql)
# The passwords go through standard input, because arguments are visible to other users.
printf "CREATE ROLE %s LOGIN SUPERUSER PASSWORD '%s';\n" by_environment "$in_environment" by_file "$in_password_file" |
    "$psql" -qw -v ON_ERROR_STOP=1 >"$scratch/out" 2>"$scratch/err"
check "roles with passwords are made" silent
echo "*:*:*:by_file:$in_password_file" >"$HOME/.pgpass"
chmod 600 "$HOME/.pgpass"
# shellcheck disable=SC2154 # 'lab env' sets them
servers="postgresql://127.0.0.1:$PGPORT_p1/muster,postgresql://127.0.0.1:$PGPORT_p2/muster"
ports="$PGPORT_p1 $PGPORT_p2" passwords=$PGPASSFILE
unset PGHOST PGPORT PGDATABASE PGPASSFILE PGUSER

PGUSER=by_file muster status --servers "$servers" --timeout 30s --debug
check "the password file lets in" ended 0
export PGUSER=by_environment PGPASSWORD="$in_environment"
muster status --servers "$servers" --timeout 30s --debug
check "the environment's password lets in" ended 0
muster run postgres-failover --confirm lab
# On a busy machine a check can be undecided.
check "a whole drill" eval 'ended 0 || ended 2'
muster status
muster doctor
# Causes a split brain: promotes a standby while its primary runs.
for port in $ports; do
    env -u PGPASSWORD PGUSER=muster PGPASSFILE="$passwords" "$psql" -qAtw -h 127.0.0.1 -p "$port" -d postgres \
        -c 'SELECT pg_promote() WHERE pg_is_in_recovery()' >/dev/null
done
muster reconcile --dry-run
muster reconcile --winner p2 --confirm p1
check "a reconciliation" test -d "$MUSTER_STATE_HOME/reconciliations"
muster reconcile list
copy=$(sed -n 's/^  \([0-9TZ]*\)  *p1 .*/\1/p' "$scratch/out" | head -n 1)
muster reconcile open "$copy" -- -XAtd postgres -c 'SELECT pg_is_in_recovery()'
check "the kept copy of the loser's data can be read" all 'ended 0' 'grep -qx t "$scratch/out"'
muster reconcile delete "$copy" --confirm "$copy"
check "the kept copy can be deleted" ended 0

mkfifo "$scratch/input"
POD_SECRET=$in_pod "$java_home/bin/java" -cp "$tree/drills/kubernetes/target/test-classes" muster.kubernetes.FakeCluster \
    <"$scratch/input" >"$scratch/cluster" 2>&1 &
cluster=$!
exec 5>"$scratch/input"
check "a cluster's API serves" within 30 grep -q '^http' "$scratch/cluster"
cat >"$HOME/kubeconfig" <<END
clusters: [{name: c, cluster: {server: "$(cat "$scratch/cluster")"}}]
users: [{name: u, user: {token: $in_kubeconfig}}]
contexts: [{name: test, context: {cluster: c, user: u}}]
current-context: test
END
printf 'Host n1 n2\n  HostName 127.0.0.1\n  Port 1\n  IdentityFile %s\n' "$HOME/key" >"$HOME/ssh"
muster site add prod --kubeconfig "$HOME/kubeconfig" --context test --ssh "$HOME/ssh"
check "a site is added" ended 0
muster site allow prod
muster status --site prod --debug
check "the cluster's status is seen" grep -q 'shop' "$scratch/out"
muster status --site prod -o json
muster doctor --site prod --debug
muster plan etcd-leader-kill --site prod --debug
muster run etcd-leader-kill --site prod --debug
sed -i 's/^contexts/ &/; s/token: /&"\\n/; s/}}]$/"&/' "$HOME/kubeconfig"
muster status --site prod --debug
check "a damaged kubeconfig is refused with its line" all 'ended 3' 'on_stderr "kubeconfig:[0-9]"'

kill "$watcher" && watcher=''
arguments=$(grep -v -F "$shown" "$scratch/arguments")
check "no other process had a secret among its arguments" same "$arguments" ''
[ -z "$arguments" ] || echo "    $arguments"
cleaned() { grep -q 'u001B\[2J' "$scratch"/printed/* && ! grep -q "$(printf '\033')" "$scratch"/printed/*; }
check "what a server says moves no cursor, not where libraries print it either" cleaned
# A user who types a password into an address exposes it in the arguments, but Muster must not copy it anywhere.
muster status --servers "postgresql://u:$in_address@127.0.0.1:1/d" --debug
muster status --servers "postgresql://u@127.0.0.1:1/d?password=$in_address" -o json
muster site add hosts --ssh "$HOME/ssh" --postgres "postgresql://u:$in_address@n1/d"
muster observe --for 1s --store postgres --servers "postgresql://u:$in_address@127.0.0.1:1/d"
muster heal

open=$(find "$MUSTER_STATE_HOME" -path "$MUSTER_STATE_HOME/lab*" -prune -o ! -type l -perm /077 -print)
check "other users can read nothing of what a drill leaves" same "$open" ''

found=$(grep -r -s -a -l -F -f "$scratch/secrets" "$scratch" --exclude=secrets --exclude=arguments --exclude=out --exclude=err | sort | tr '\n' ' ')
check "secrets stand where they were put, and in no file and no output of Muster's" \
    same "$found" "$HOME/.pgpass $HOME/key $HOME/kubeconfig "
[ "$found" = "$HOME/.pgpass $HOME/key $HOME/kubeconfig " ] || echo "    found in: $found"

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
