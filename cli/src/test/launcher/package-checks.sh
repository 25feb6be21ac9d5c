# Sourced by tests.sh: tests the messages about missing programs.

# Creates a PATH that contains every program except etcd.
mkdir -p "$scratch/bin"
for folder in /bin /usr/bin /sbin /usr/sbin; do ln -sf "$folder"/* "$scratch/bin/" 2>/dev/null; done
rm -f "$scratch/bin/etcd"

# Java decides which servers a lab needs, so these checks use the real one.
without_etcd() { run env JAVA_HOME="$real_jdk" PATH="$scratch/bin" "$tree/muster" "$@"; }
if ! [ -e /usr/sbin/etcd ] && ! [ -e /sbin/etcd ]; then
    without_etcd --no-install run etcd-leader-kill
    check "--no-install: what is missing is named, exit 3" all 'ended 3' 'on_stderr "etcd-server, and --no-install"'
    without_etcd run etcd-leader-kill
    check "an ordinary user gets the line to type, exit 3" all 'ended 3' 'on_stderr "sudo apt-get install etcd-server$"'
    without_etcd run etcd-leader-kil
    check "a misspelt drill is reported before any package" all 'ended 64' '! on_stderr apt-get'
    for word in --help --version drills 'run --help'; do
        # shellcheck disable=SC2086 # the words are to be split
        without_etcd $word
        check "$word does not need etcd" all 'ended 0' '! on_stderr etcd-server'
    done
    for word in report status 'history exam'; do
        # shellcheck disable=SC2086 # the words are to be split
        without_etcd $word
        check "$word reports what it lacks, which is not etcd" all 'on_stderr next:' '! on_stderr etcd-server'
    done
    without_etcd observe --store postgres --for 1s
    check "a lab of PostgreSQL does not need etcd" all '[ "$code" -le 2 ]' '! on_stderr apt-get'
else
    untestable "a machine without etcd" "its etcd is where the launcher always looks"
fi
