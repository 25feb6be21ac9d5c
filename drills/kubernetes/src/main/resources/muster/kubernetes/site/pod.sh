#!/bin/sh
# Runs a command for a PostgreSQL pod from its node, as the node's root. Finds the pod by its uid at each call, because its container may have
# restarted meanwhile. If the pod is gone, so are all faults that were injected into it.
#
#   sh pod.sh do UID NAME VERB [WORD...]       runs server.sh VERB NAME WORD... in its container
#   sh pod.sh undo UID NAME VERB [WORD...]     the same; exit 0 if the pod is gone
#   sh pod.sh find NAMESPACE NAME              prints the uid of the pod with this name; exit 1 if its container does not run on this node
#   sh pod.sh enter UID NAME WORD...           runs WORD... in its container with the standard streams of this script, and its terminal if it has one
#   sh pod.sh restore UID NAME                 starts or resumes its server, unless that answers; exit 0 if the pod is gone
#   sh pod.sh filter WHO VERB NAME [WORD...]   runs filter.sh VERB NAME WORD... in its network namespace; WHO lists every pod as NAME=UID,
#                                              separated by commas; delete and open exit with 0 if the pod is gone
#
# A command in the container has exactly the privileges of the container's first process: user, capabilities, seccomp filter, AppArmor profile and
# cgroup. The script refuses containers that run as root.
#
# Prints what was done or seen. Creates no file.
set -eu
export LC_ALL=C

# Finds the container by its /etc/hosts, which is a file of the pod on the node with every container runtime and cgroup version. An ephemeral debug
# container mounts the same file, but has another first process.
find_first_process() {
    first=
    for file in $(grep -l "/pods/$uid/etc-hosts /etc/hosts " /proc/[0-9]*/mountinfo 2>/dev/null || :); do
        pid=${file#/proc/}
        pid=${pid%%/*}
        [ "$(sed -n 's/^NSpid:.*[[:space:]]\([0-9]*\)$/\1/p' "/proc/$pid/status" 2>/dev/null)" = 1 ] || continue
        tr '\0' '\n' <"/proc/$pid/cmdline" 2>/dev/null | grep -qx /muster/supervise.sh || continue
        first=$pid
    done
}

# The kubelet keeps a pod's directory until the pod has terminated.
is_deleted() {
    [ ! -d "/var/lib/kubelet/pods/$uid" ]
}

# require_first_process HEALS: finds the container's first process. If the pod is gone, exits with 0 for a recovery (HEALS is yes), else with 1.
require_first_process() {
    find_first_process
    [ -z "$first" ] || return 0
    if ! is_deleted; then
        echo "$name: its container does not run now (pod $uid)" >&2
        exit 1
    fi
    if [ "$1" = yes ]; then
        echo "$name: the pod $uid is gone, so no fault is left in it"
        exit 0
    fi
    echo "$name: the pod $uid is not on this node any more" >&2
    exit 1
}

# Sets runc, its directory of containers, and the container's id there. The shim that started the container is in the same directory as runc, even
# if K3s has another data directory.
find_container() {
    if [ "$(sed -n 's/^Uid:[[:space:]]*[0-9]*[[:space:]]*\([0-9]*\).*/\1/p' "/proc/$first/status")" = 0 ]; then
        echo "$name: its container runs as root, and Muster starts nothing as root there: set runAsNonRoot and runAsUser for it" >&2
        exit 1
    fi
    state=$(grep -lE "\"init_process_pid\":${first}[,}]" /run/containerd/runc/*/*/state.json /run/k3s/containerd/runc/*/*/state.json 2>/dev/null |
        head -n 1)
    if [ -z "$state" ]; then
        echo "$name: its container was not started by runc, so that nothing can be started in it with the container's own rights" >&2
        exit 1
    fi
    container=${state%/state.json}
    containers=${container%/*}
    container=${container##*/}
    shim=$(readlink "/proc/$(sed 's/^.*) [^ ]* \([0-9]*\) .*/\1/' "/proc/$first/stat")/exe" || :)
    for runc in "${shim%/*}/runc" /var/lib/rancher/k3s/data/current/bin/runc "$(command -v runc || :)"; do
        [ ! -x "$runc" ] || return 0
    done
    echo "$name: cannot find runc on this node" >&2
    exit 1
}

# A command in the container is no child of this script, so it would outlive it. The command therefore ends when its standard input closes. That
# input is a pipe from a watcher process, which first prints its own process id and exits when this script ends for any reason.
inside() {
    find_container
    # shellcheck disable=SC2016 # the container's own variables
    sh -c 'trap "exit 0" TERM; echo $$; while kill -0 "$1"; do sleep 0.1; done' watcher $$ 2>/dev/null | {
        read -r watcher
        response=0
        "$runc" --root "$containers" exec "$container" sh -c '
            exec 3<&0
            env -i PATH="$PATH" POD_NAME="$POD_NAME" SERVICE="$SERVICE" SERVERS="$SERVERS" sh /muster/server.sh "$@" </dev/null 3<&- &
            server=$!
            (read -r _ <&3; kill -s KILL 0) >/dev/null 2>&1 &
            watcher=$!
            exec 3<&-
            wait "$server"
            response=$?
            kill "$watcher"
            exit "$response"' "$name" "$@" || response=$?
        kill "$watcher" 2>/dev/null || :
        exit "$response"
    }
}

# former_name VERB: prints the name that every pod knows. A pod keeps the scripts of the version of Muster that deployed it.
former_name() {
    case $1 in
        is-down) echo gone ;;
        is-paused) echo stands ;;
        rejoin-and-clean) echo whole ;;
        is-healthy) echo well ;;
        is-unconfigured) echo plain ;;
        copies-since) echo remains ;;
        serve-copy) echo remains-serve ;;
        stop-serving-copy) echo remains-end ;;
        *) echo "$1" ;;
    esac
}

what=$1
case $what in
    do | undo)
        uid=$2 name=$3 verb=$4
        shift 4
        heals=no
        [ "$what" = "do" ] || heals=yes
        require_first_process "$heals"
        inside "$(former_name "$verb")" "$name" "$@"
        ;;
    find)
        # The kubelet names the directories of a pod's logs so, and keeps those of an earlier pod for a while.
        for logs in "/var/log/pods/$2_$3"_*; do
            uid=${logs##*_}
            find_first_process
            [ -z "$first" ] || { echo "$uid" && exit 0; }
        done
        exit 1
        ;;
    enter)
        uid=$2 name=$3
        shift 3
        require_first_process no
        find_container
        terminal=
        [ ! -t 0 ] || terminal=--tty
        exec "$runc" --root "$containers" exec $terminal --env "TERM=${TERM:-dumb}" "$container" "$@"
        ;;
    restore)
        uid=$2 name=$3
        require_first_process yes
        # A second primary that answers stays: rejoin would replace its data, and a person must choose which of the two wins.
        inside answers "$name" || inside resume "$name"
        ;;
    filter)
        who=$2 verb=$3 name=$4
        shift 4
        uid=,$who,
        uid=${uid#*",$name="}
        uid=${uid%%,*}
        heals=no
        case $verb in delete | open) heals=yes ;; esac
        require_first_process "$heals"
        exec nsenter --target "$first" --net -- sh "$(dirname "$0")/filter.sh" "$verb" "$name" "$@"
        ;;
    *)
        echo "unknown verb: $what" >&2
        exit 64
        ;;
esac
