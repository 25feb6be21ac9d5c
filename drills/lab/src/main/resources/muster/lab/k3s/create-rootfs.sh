#!/bin/sh
# Creates the base root file system of all K3s lab servers from Debian packages, once per machine. Each server has an overlay above it.
#
#   sh create-rootfs.sh ROOT LOG       creates ROOT as a whole or not at all; the output of debootstrap goes to LOG
#
# Run it in its own mount and PID namespaces, which end what debootstrap mounts.
set -eu
root=$1 log=$2
packages=systemd,systemd-sysv,dbus,openssh-server,iproute2,nftables,iptables,procps,kmod,mount,ca-certificates,curl,conntrack,ethtool,e2fsprogs,netbase

# The file system contains setuid root programs that get no security updates here, so other users must not enter the directory.
mkdir -p "${root%/*}"
chmod 700 "${root%/*}"
exec 9>"$root.lock"
flock 9
[ ! -d "$root" ] || exit 0
rm -rf "$root.new"
if ! debootstrap --variant=minbase --include="$packages" bookworm "$root.new" >"$log" 2>&1 9>&-; then
    echo "debootstrap failed: $(grep -E '^[EW]:' "$log" | tail -n 1)" >&2
    rm -rf "$root.new"
    exit 1
fi
# Every server generates its own SSH host keys and machine id. Disables all of Debian's own services except ssh.
rm -f "$root.new"/etc/ssh/ssh_host_*_key* "$root.new/etc/machine-id"
: >"$root.new/etc/machine-id"
for unit in getty.target console-getty.service apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer fstrim.timer; do
    ln -sf /dev/null "$root.new/etc/systemd/system/$unit"
done
rm -rf "$root.new/var/cache/apt/archives" "$root.new/var/lib/apt/lists"
mkdir -p "$root.new/var/lib/rancher/k3s" "$root.new/etc/rancher/k3s" "$root.new/usr/lib/modules"
mv "$root.new" "$root"
