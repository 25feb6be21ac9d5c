#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Installs the archive, the Debian package and a clone, each into a clean Debian without Java, and runs drills there as an ordinary user:
# installed.sh TREE, where TREE is a built clone. Needs root. Prints the failed checks, then "launcher: N passed, N failed".
set -u
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
# The options of an overlay cannot name a path with a space.
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster-installed.XXXXXX") || exit 1
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/verdicts.sh"
dist="$tree/cli/target/dist"
mkdir "$scratch/shared" "$scratch/root"
chmod 1777 "$scratch/shared"

# inside KIND SCRIPT: runs the script as root of the clean Debian, with the changes of this kind of installation, and with its own network and
# processes. /mnt is the shared folder. A chroot would deny the user namespaces that a lab needs.
inside() {
    mkdir -p "$scratch/$1/upper" "$scratch/$1/work"
    run unshare --mount --net --pid --fork --kill-child sh -ec '
        mount -t overlay -o "lowerdir=$1/debian,upperdir=$1/$2/upper,workdir=$1/$2/work" none "$1/root"
        cd "$1/root"
        mount -t proc none proc
        mount -t sysfs none sys
        mount --rbind /dev dev
        mount --bind "$1/shared" mnt
        ip link set lo up
        pivot_root . media
        umount -l /media
        exec env -i PATH=/usr/local/bin:/usr/bin:/usr/sbin HOME=/root LANG=C.UTF-8 sh -ec "$3"' - "$scratch" "$1" "$2"
}

# as_user KIND COMMAND: runs the command there as an ordinary user, in a folder that this user cannot write.
as_user() {
    inside "$1" "cd /usr; setpriv --reuid=65534 --regid=65534 --clear-groups env HOME=/mnt/$1 MUSTER_ALLOW_UNSTEADY=1 $2"
}

# works KIND: checks the installation of that kind.
works() {
    export MUSTER_STATE_HOME="$scratch/shared/$1/.local/state/muster"
    install -d -o 65534 "$scratch/shared/$1"
    as_user "$1" "MUSTER_JAVA_OPTIONS=-XX:AOTMode=on sh -ec 'muster --version; muster drills'"
    check "$1: starts with its caches, and names its version and commit" all 'ended 0' silent 'printed "^muster [0-9.]*+[0-9a-f]\{8\}"'
    inside "$1" 'cat "$(dirname "$(command -v muster)")/../share/doc/muster/copyright"'
    check "$1: names the licences of its runtime and libraries, and no library of the tests" all 'printed "General Public License"' \
        'printed "(BSD.*org.postgresql:postgresql:"' 'printed "(.*Apache.*io.etcd:jetcd-core:"' '! printed "junit\|Unknown license"'
    for name in etcd-leader-kill postgres-failover; do
        as_user "$1" "muster run $name --confirm lab"
        check "$1: $name loses nothing, has its effect, and is recovered" ran_soundly "$name"
    done
    as_user "$1" "sh -ec 'muster drills new mine; muster drills show mine; muster export manifests /mnt/$1; muster runbook etcd-leader-kill'"
    check "$1: finds its drills, manifests and runbooks" all 'ended 0' "[ -s '$scratch/shared/$1/k8s-manifests/roles/look.yaml' ]"
}

run "$tree/muster" package
check "package builds an archive below 100 MB and a Debian package, with checksums" all 'ended 0' 'same "$(wc -l <"$scratch/out")" 4' \
    '(cd "$dist" && sha256sum --quiet -c ./*.sha256)' '[ -n "$(find "$dist" -name "*.tar.gz" -size -100000000c)" ]'
cp "$dist"/*.tar.gz "$dist"/*.deb "$scratch/shared/"

run debootstrap --variant=minbase --include=etcd-server,postgresql,iproute2,nftables,socat bookworm "$scratch/debian"
check "a clean Debian is made" ended 0
inside plain 'for program in java mvn git; do ! command -v "$program" || exit 1; done'
check "it has no Java, Maven or git" ended 0

if [ "$failed" = 0 ]; then
    inside archive 'tar -C /opt -xzf /mnt/muster-*.tar.gz; /opt/muster-*/bin/muster install; rm -r /opt/muster-*'
    check "the archive installs itself" all 'ended 0' 'printed "Installed /usr/local/bin/muster"'
    sed '1,/To remove it:/d' "$scratch/out" >"$scratch/shared/remove"
    works archive
    inside archive 'sh -e /mnt/remove; find /usr/local -name "*muster*"'
    check "the printed command removes all of it" all 'ended 0' '! printed .'

    inside deb 'dpkg -i /mnt/muster_*.deb; zcat /usr/share/man/man1/muster-lab-up.1.gz; echo; ss -H -l -t | wc -l'
    check "the Debian package has manual pages, and starts no server" all 'ended 0' 'printed "postgres"' 'same "$(tail -n 1 "$scratch/out")" 0'
    works deb

    run git clone -q "file://$tree" "$scratch/a clone"
    run env MUSTER_STATE_HOME="$scratch/state of root" "$scratch/a clone/muster" install --prefix "$scratch/clone/upper/usr/local"
    check "a clone installs itself" ended 0
    rm -rf "$scratch/a clone"
    works clone
fi

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
