#!/bin/sh
# Runs etcd on a restored snapshot, within the sandbox, which has a loopback interface of its own.
#
#   ETCD ETCDCTL ETCDUTL restore OPTION  creates the data directory
#   ETCD ETCDCTL ETCDUTL survey          prints etcd's version after the first write, then lines of "NAME COUNT" and "lease BASE64"
#   ETCD ETCDCTL ETCDUTL open [WORD...]  runs etcdctl with these arguments; without any, lists the keys
set -eu
etcd=$1 etcdctl=$2 etcdutl=$3 verb=$4
shift 4
peer=http://127.0.0.1:2380 client=http://127.0.0.1:2379 probe=muster-backup-verify

ctl() { "$etcdctl" --command-timeout=10m "$@"; }

start() {
    [ "$(uname -m)" != aarch64 ] || export ETCD_UNSUPPORTED_ARCH=arm64
    : >log
    "$etcd" --data-dir=data --listen-peer-urls=$peer --listen-client-urls=$client --advertise-client-urls=$client \
        --quota-backend-bytes=$((1 << 36)) >log 2>&1 &
    until grep -q 'ready to serve client requests' log; do
        if ! kill -0 $! 2>/dev/null; then
            { grep -iE -m 1 'panic|fatal| C \|' log || tail -n 1 log; } | cut -c 1-300 >&2
            exit 1
        fi
        sleep 0.05
    done
}

count_keys() {
    ctl del $probe >/dev/null
    ctl get '' --prefix --keys-only --limit=1 --write-out=fields >count
    sed -n 's/^"Count" : /keys /p' count
    ctl get / --prefix --keys-only >keys
    awk -F / '$2 == "registry" && $3 ~ /^[a-z]+$/ { n["/" $3]++ } $2 == "bootstrap" { n[$2]++ } END { for (k in n) print k, n[k] }' keys
    ctl get /registry/leases/ --prefix --write-out=json >leases
    grep -o '"value":"[^"]*' leases | cut -c 10-4009 | sed 's/^/lease /'
}

case $verb in
    restore) "$etcdutl" snapshot restore snapshot --data-dir=data --initial-cluster=default=$peer --initial-advertise-peer-urls=$peer "$1" ;;
    survey)
        start
        locked=false alarms=
        if ! answer=$(ctl put $probe written 2>&1); then
            case $answer in
                *'user name is empty'*) locked=true ;;
                *)
                    alarms=$(ctl alarm disarm)
                    ctl put $probe written >/dev/null
                    ;;
            esac
        fi
        "$etcd" --version | sed -n 's/^etcd Version: //p'
        [ -z "$alarms" ] || echo 'alarms 1'
        # This walks every page.
        "$etcdutl" snapshot status snapshot --write-out=fields >summary
        sed -n 's/^"Revision" : /revision /p' summary
        $locked || count_keys
        ;;
    open)
        start
        [ $# != 0 ] || set -- get '' --prefix --keys-only
        ctl "$@"
        ;;
esac
