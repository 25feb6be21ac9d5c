#!/bin/sh
# Hosts with systemd and Debian's PostgreSQL and etcd, as the packages set them up. Each is a container; their network is their own. Needs root.
#
#   sh debian-hosts.sh install FOLDER                 installs the packages into a root file system that later runs share
#   sh debian-hosts.sh run FOLDER HOST...             boots the hosts, and ends them when standard input closes
#   sh debian-hosts.sh enter FOLDER HOST WORD...      runs a command on a host
set -eu
verb=$1 folder=$2
shift 2
base=/var/tmp/muster-test-debian/root
packages=systemd,systemd-sysv,dbus,iproute2,procps,curl,postgresql,etcd-server,etcd-client

case $verb in
    install)
        mkdir -p "${base%/*}"
        chmod 700 "${base%/*}"
        exec 9>"$base.lock"
        flock 9
        [ ! -d "$base" ] || exit 0
        rm -rf "$base.new"
        unshare --mount --pid --fork debootstrap --variant=minbase --include="$packages" bookworm "$base.new" 9>&-
        # Each host gets a database cluster and a machine id of its own.
        chroot "$base.new" pg_dropcluster 15 main
        rm -f "$base.new/etc/machine-id"
        : >"$base.new/etc/machine-id"
        for unit in getty.target console-getty.service apt-daily.timer apt-daily-upgrade.timer; do
            ln -sf /dev/null "$base.new/etc/systemd/system/$unit"
        done
        systemctl --root="$base.new" --quiet disable etcd
        mv "$base.new" "$base"
        ;;
    run)
        export group="muster-test-$$"
        unshare --net --mount --pid --fork --kill-child --mount-proc sh "$0" boot "$folder" "$@"
        find /sys/fs/cgroup -depth -type d -path "*/$group-*" -exec rmdir {} +
        ;;
    boot)
        cd "$folder"
        # systemd-nspawn keeps state by the name of a machine in /run.
        mount -t tmpfs tmpfs /run
        ip link add lan type bridge
        ip link set lan up
        for host; do
            mkdir -p "$host/upper" "$host/work" "$host/root"
            mount -t overlay overlay -o "lowerdir=$base,upperdir=$host/upper,workdir=$host/work" "$host/root"
            echo "$host" >"$host/root/etc/hostname"
            # As Debian's installer writes it: a host's own name is a loopback address.
            printf '127.0.0.1 localhost\n127.0.1.1 %s\n' "$host" >"$host/root/etc/hosts"
            for other; do
                [ "$other" = "$host" ] || echo "192.0.2.${other#db} $other" >>"$host/root/etc/hosts"
            done
            printf '%s\n' '[Unit]' 'Before=network.target' '[Service]' 'Type=oneshot' 'RemainAfterExit=yes' \
                "ExecStart=ip address add 192.0.2.${host#db}/24 dev host0" 'ExecStart=ip link set host0 up' \
                '[Install]' 'WantedBy=multi-user.target' >"$host/root/etc/systemd/system/address.service"
            systemctl --root="$host/root" --quiet enable address
            sh "$0" machine "$folder" "$host" </dev/null >"$host/console.log" 2>&1 &
        done
        cat >/dev/null
        ;;
    machine)
        # Each systemd needs a cgroup of its own, or it takes the services of the others for its own.
        for hierarchy in /sys/fs/cgroup /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
            [ -e "$hierarchy/cgroup.procs" ] || continue
            mkdir "$hierarchy/$group-$1"
            echo 0 >"$hierarchy/$group-$1/cgroup.procs"
        done
        # Exit code 133 asks for a reboot.
        code=133
        while [ "$code" = 133 ]; do
            ip link delete "vb-$1" 2>/dev/null || :
            code=0
            systemd-nspawn --quiet --directory="$1/root" --machine="$1" --boot --register=no --keep-unit --network-bridge=lan \
                --resolv-conf=off --timezone=off --link-journal=no || code=$?
        done
        ;;
    enter)
        host=$1
        shift
        supervisor=$(pgrep -f "^systemd-nspawn .*--machine=$host " | while read -r each; do
            [ "$(readlink "/proc/$each/cwd")" != "$folder" ] || echo "$each"
        done)
        init=$(pgrep -P "${supervisor:?$host is off}" -x systemd)
        exec nsenter --target "$init" --all setsid --wait env -i HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin "$@"
        ;;
    *) exit 64 ;;
esac
