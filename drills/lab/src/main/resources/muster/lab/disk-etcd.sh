# Sourced by disk.sh: how a full disk affects an etcd member.
. "$lab/etcd-gateway.sh"

is_down() {
    sh "$lab/etcd.sh" is-down "$name"
}

require_fillable() {
    if is_down >/dev/null; then
        echo "$name: did not run, so nothing was done to it" >&2
        exit 1
    fi
}

# Writes one value that is too large for the free pages of the database, so that its file must grow. The key is attached to a lease and
# expires, so nothing needs to be deleted.
force_allocation() {
    lease=$(number_of ID "$(ask "$name" lease/grant '{"TTL":"10"}')")
    [ -n "$lease" ] || return 0
    value=$(zeros 1048576)
    ask "$name" kv/put "{\"key\":\"$(encode "/muster/disk-full/$name")\",\"value\":\"$value\",\"lease\":\"$lease\"}"
}

# Nothing to do: an etcd member needs no disk space to accept a request.
admit_clients() {
    :
}

log_excerpt() {
    grep -o '[a-z]* [^ "]*: no space left on device' | tail -n 1 | sed 's#^.*/##'
}

restart_member() {
    sh "$lab/etcd.sh" start "$name"
}

is_healthy() {
    sh "$lab/etcd.sh" answers "$name"
}
