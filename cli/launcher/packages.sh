# Sourced by muster and verify. Installs Debian packages without starting their servers on this machine.

# What every lab needs beside its servers.
lab_programs='ip nft perl unshare nsenter setsid flock socat'

# present PROGRAM: exit 0 if this machine has it. Debian installs PostgreSQL's server outside PATH, in one directory per version; the lab needs
# version 15 or newer. libfaketime is a library, not a program.
present() {
    case $1 in
        postgres) ;;
        libfaketime)
            for library in /usr/lib/*/faketime /usr/lib/faketime /usr/lib64/faketime; do
                [ -e "$library/libfaketimeMT.so.1" ] && return 0
            done
            return 1
            ;;
        *)
            command -v "$1" >/dev/null
            return
            ;;
    esac
    for server in /usr/lib/postgresql/*/bin/postgres; do
        major=${server#/usr/lib/postgresql/}
        [ -x "$server" ] && [ "${major%%/*}" -ge 15 ] && return 0
    done
    # Fedora and Arch install one version, on PATH.
    major=$(postgres --version 2>/dev/null) && major=${major#*) } && [ "${major%%[!0-9]*}" -ge 15 ] 2>/dev/null
}

# package_of PROGRAM: prints the Debian package that contains it.
package_of() {
    case $1 in
        mvn) echo maven ;;
        bwrap) echo bubblewrap ;;
        barman-cloud-restore) echo barman-cli-cloud ;;
        curl) printf '%s\n' curl ca-certificates ;;
        etcd) echo etcd-server ;;
        etcdctl) echo etcd-client ;;
        ip | ss) echo iproute2 ;;
        nft) echo nftables ;;
        perl) echo perl-base ;;
        postgres) echo postgresql ;;
        promtool) echo prometheus ;;
        patroni) printf '%s\n' patroni python3-etcd ;;
        systemd-nspawn) echo systemd-container ;;
        mkfs.ext4) echo e2fsprogs ;;
        ssh | ssh-keygen) echo openssh-client ;;
        xz) echo xz-utils ;;
        unshare | nsenter | setsid | flock | setpriv) echo util-linux ;;
        *) echo "$1" ;;
    esac
}

# names_for dnf|pacman PACKAGE...: prints what Fedora or Arch call these packages of Debian. muster.lab.Distribution has the same names.
names_for() {
    manager=$1
    shift
    for package; do
        case $manager:$package in
            *:etcd-server | *:etcd-client) echo etcd ;;
            *:perl-base) echo perl ;;
            *:postgresql-client) echo postgresql ;;
            *:xz-utils) echo xz ;;
            dnf:iproute2) echo iproute ;;
            dnf:openssh-client) echo openssh-clients ;;
            dnf:postgresql) printf '%s\n' postgresql-server postgresql-contrib ;;
            pacman:openssh-client) echo openssh ;;
            pacman:systemd-container) echo systemd ;;
            *) echo "$package" ;;
        esac
    done | awk '!seen[$0]++' | paste -sd ' ' -
}

# missing_packages PROGRAM...: prints the packages of the missing programs, without duplicates, on one line.
missing_packages() {
    for program in "$@"; do
        present "$program" || package_of "$program"
    done | sort -u | paste -sd ' ' -
}

# require WHO yes|no|ask PROGRAM...: installs missing packages if allowed. If something is still missing, prints the reason on one line and fails.
require() {
    who=$1 installing=$2
    shift 2
    packages=$(missing_packages "$@")
    [ -n "$packages" ] || return 0
    if [ "$installing" = no ]; then
        echo "$who: this machine lacks $packages, and --no-install forbids installing" >&2
        return 1
    fi
    if ! command -v apt-get >/dev/null; then
        # shellcheck disable=SC2086 # packages are separate words
        if command -v dnf >/dev/null; then
            echo "$who: missing packages, type: sudo dnf install $(names_for dnf $packages)" >&2
        elif command -v pacman >/dev/null; then
            echo "$who: missing packages, type: sudo pacman -S --needed $(names_for pacman $packages)" >&2
        else
            echo "$who: this machine lacks what Debian has in $packages, and has no apt-get: install it, then try again" >&2
        fi
        return 1
    fi
    if [ "$(id -u)" != 0 ]; then
        echo "$who: missing packages, type: sudo apt-get install $packages" >&2
        return 1
    fi
    [ "$installing" = yes ] || may_install || return 1
    echo "$who: installing $packages" >&2
    install_packages "$packages" || return 1
    packages=$(missing_packages "$@")
    [ -z "$packages" ] && return 0
    echo "$who: installed, and still without a program of $packages: see 'dpkg -L $packages'" >&2
    return 1
}

# may_install: on a machine that runs K3s or etcd, asks before it installs anything; without a terminal, --install is required.
may_install() {
    serving=$(what_runs_here)
    [ -n "$serving" ] || return 0
    if [ -t 0 ] && [ -t 2 ]; then
        printf '%s: %s on this machine. Install %s here? Nothing is started. [y/N] ' "$who" "$serving" "$packages" >&2
        read -r answer
        case $answer in [yY] | [yY][eE][sS]) return 0 ;; esac
    fi
    echo "$who: $serving on this machine, so nothing was installed; to allow it, add --install" >&2
    return 1
}

# what_runs_here: prints the first sign that this machine itself runs K3s or etcd. The lab's etcd members do not count: they have
# their own network namespaces.
what_runs_here() {
    [ -e /etc/rancher/k3s ] && echo "K3s is configured" && return
    for unit in k3s k3s-agent etcd; do
        systemctl is-active -q "$unit" 2>/dev/null && echo "the unit $unit is active" && return
    done
    for process in /proc/[0-9]*; do
        { read -r name <"$process/comm"; } 2>/dev/null || continue
        case $name in
            k3s | k3s-server | k3s-agent | etcd) ;;
            *) continue ;;
        esac
        [ "$process/ns/net" -ef /proc/self/ns/net ] && echo "$name runs" && return
    done
    # In proc_net_tcp(5), 094B is port 2379 and state 0A is LISTEN.
    cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | grep -q ':094B [0-9A-F]*:[0-9A-F]* 0A ' && echo "port 2379 is served"
}

# install_packages "PACKAGE...": runs one installation at a time, and also disables the start of an installed server at boot.
install_packages() (
    exec 7>/run/muster-install.lock
    flock 7
    work=$(mktemp -d "${TMPDIR:-/tmp}/muster-install.XXXXXX") || exit 1
    # apt-get runs in this directory: its hooks must find no-cluster.conf, and apt's own user must be able to enter it.
    chmod 755 "$work"
    log=$work/log
    case " $1 " in *' postgresql '*) echo 'create_main_cluster = false' >"$work/no-cluster.conf" ;; esac
    cd "$work" || exit 1
    trap 'sh "$home/cli/launcher/no-servers.sh" end' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    trap 'exit 129' HUP
    if ! { apt_install "$1" || { apt_get update && apt_install "$1"; }; } 7>&-; then
        grep '^E:' "$log" | tail -n 3 >&2
        echo "$who: apt-get could not install $1, the whole log is in $log" >&2
        exit 1
    fi
    case " $1 " in *' etcd-server '*) update-rc.d etcd disable >>"$log" 2>&1 ;; esac
    cd / && rm -rf "$work"
)

apt_install() {
    # shellcheck disable=SC2086 # packages are separate words
    apt_get -y --no-install-recommends install $1
}

# How long to wait for another package manager, in seconds: the first upgrades of a new machine take a while.
patience=1800

# apt_get WORD...: runs apt-get, and waits as long as another process holds one of its locks; prints which process. apt-get has three locks, and its
# own option DPkg::Lock::Timeout covers only one of them.
apt_get() {
    awaited=''
    until run_apt_get "$@" >"$work/last" 2>&1; do
        cat "$work/last" >>"$log"
        holder=$(sed -n 's/^E: Could not get lock \([^ ]*\)\. It is held by process \([0-9]*\) (\(.*\)).*/\3 (process \2), which holds \1/p
            s/^E: Could not get lock \([^ ]*\) .*/another process, which holds \1/p' "$work/last" | head -n 1)
        [ -n "$holder" ] && [ "$patience" -gt 0 ] || return 1
        [ "$holder" = "$awaited" ] || echo "$who: waiting for $holder" >&2
        awaited=$holder patience=$((patience - 1))
        sleep 1
    done
    cat "$work/last" >>"$log"
}

# apt-get runs the hooks while it holds dpkg's lock.
run_apt_get() {
    NO_SERVERS="$home/cli/launcher/no-servers.sh" LC_ALL=C DEBIAN_FRONTEND=noninteractive sh -c 'export APT_PROCESS=$$; exec apt-get "$@"' - \
        -q -o 'DPkg::Pre-Invoke::=sh "$NO_SERVERS" begin' -o 'DPkg::Post-Invoke::=sh "$NO_SERVERS" end' "$@"
}
