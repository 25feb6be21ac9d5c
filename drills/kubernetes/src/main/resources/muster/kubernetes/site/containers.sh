#!/bin/sh
# Kills the processes in all containers of one node. Pod sandboxes keep running: they contain no workload, and each holds its pod's IP
# address. Runs on that node as root; nothing may start containers meanwhile.
#
#   sh containers.sh kill NODE    sends SIGKILL to all container processes
#   sh containers.sh ended NODE   exit 0 if no container process is left
#   sh containers.sh cut-off NODE PORT ADDRESS   exit 0 if a pod cannot connect to that port of another node
#
# Prints what was done or seen.
set -eu
export LC_ALL=C
verb=$1 node=$2

# Prints the process ids of the containerd shims. Each pod has one: it is the parent of the pod's processes and has the sandbox's id as an argument.
shims() {
    grep -lzE '^([^ ]*/)?containerd-shim-runc-v2$' /proc/[0-9]*/cmdline 2>/dev/null | cut -d / -f 3 || :
}

parents() {
    cat /proc/[0-9]*/stat 2>/dev/null | sed -n 's/^\([0-9]*\) (.*) [^ ]* \([0-9]*\) .*/\1 \2/p'
}

# Killing a container's first process is enough: the kernel then kills the others.
first_processes() {
    families=$(parents)
    for shim in $(shims); do
        sandbox=$(tr '\0' '\n' <"/proc/$shim/cmdline" 2>/dev/null | sed -n '/^-id$/{n;p;}') || continue
        [ -n "$sandbox" ] || continue
        for process in $(printf '%s\n' "$families" | sed -n "s/^\([0-9]*\) $shim\$/\1/p"); do
            [ -r "/proc/$process/cgroup" ] || continue
            grep -q "$sandbox" "/proc/$process/cgroup" 2>/dev/null || echo "$process"
        done
    done
}

# Leaves out processes that have exited but were not yet reaped (zombies).
running_processes() {
    for process in $(first_processes); do
        case $(sed 's/^.*) //; s/ .*//' "/proc/$process/stat" 2>/dev/null) in '' | Z | X) ;; *) echo "$process" ;; esac
    done
}

case $verb in
    kill)
        killed=0
        rounds=20
        while left=$(running_processes) && [ -n "$left" ] && [ "$rounds" -gt 0 ]; do
            # shellcheck disable=SC2086 # numbers
            kill -KILL $left 2>/dev/null || :
            [ "$killed" != 0 ] || killed=$(echo "$left" | wc -l)
            rounds=$((rounds - 1))
            sleep 0.1
        done
        echo "$node: SIGKILL sent to the first processes of $killed containers"
        ;;
    ended)
        left=$(running_processes | wc -l)
        if [ "$left" != 0 ]; then
            echo "$node: $left containers run"
            exit 1
        fi
        echo "$node: no container runs"
        ;;
    cut-off)
        # A network plugin that routes with eBPF, such as Cilium, may take the packets of pods past the packet filter.
        for shim in $(shims); do
            for process in $(parents | sed -n "s/^\([0-9]*\) $shim\$/\1/p"); do
                network=$(readlink "/proc/$process/ns/net") || continue
                [ "$network" != "$(readlink /proc/$$/ns/net)" ] || continue
                if nsenter "--net=/proc/$process/ns/net" timeout 0.5 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$4" "$3" 2>/dev/null; then
                    echo "$node: a pod can still connect to $4 on port $3"
                    exit 1
                fi
                echo "$node: a pod gets no connection to $4 on port $3"
                exit 0
            done
        done
        echo "$node: no pod has a network of its own"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
