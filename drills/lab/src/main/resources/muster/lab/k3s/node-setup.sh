#!/bin/sh
# Prepares a server of the lab at every boot, before K3s starts: sets its address, and adds what K3s expects of a machine but a container lacks.
#
# settings: address, gateway
set -eu
. /etc/muster-lab/settings

ip link set lo up
ip address replace "$address/24" dev host0
ip link set host0 up
# K3s requires a default route. No host has the gateway's address, so no packet leaves this machine.
ip route replace default via "$gateway"
echo 1 >/proc/sys/net/ipv4/ip_forward

# The kubelet reads kernel messages from /dev/kmsg. This links it to the console, which has none.
[ -e /dev/kmsg ] || ln -s console /dev/kmsg
mount --make-rshared /
mount -o remount,rw /sys

# A container has no /sys/module, where kube-proxy looks up module parameters. Mounts it read-only.
if [ ! -e /sys/module ]; then
    mkdir -p /run/muster-lab/sys /sys/module
    mount -t sysfs -o ro sysfs /run/muster-lab/sys
    mount --bind -o ro /run/muster-lab/sys/module /sys/module
fi

# The kubelet sets kernel parameters that apply to the whole machine. Mounts a private file over each, so that its writes have no effect.
for name in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
    [ -e "/proc/sys/$name" ] || continue
    own="/run/muster-lab/$name"
    mkdir -p "${own%/*}"
    cat "/proc/sys/$name" >"$own"
    mount --bind "$own" "/proc/sys/$name"
done

# With cgroup v2 everything is writable already. With cgroup v1, each controller is mounted where K3s looks for it.
[ "$(stat -f -c %T /sys/fs/cgroup)" = tmpfs ] || exit 0
mount -o remount,rw /sys/fs/cgroup
for controller in cpu cpuacct cpuset memory devices freezer blkio pids; do
    grep -q "^$controller[[:space:]]" /proc/cgroups || continue
    place="/sys/fs/cgroup/$controller"
    ! mountpoint -q "$place" || umount "$place"
    [ ! -h "$place" ] || rm "$place"
    mkdir -p "$place"
    mount -t cgroup -o "$controller" cgroup "$place"
done
