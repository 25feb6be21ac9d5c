# Sourced by verify after the build: tests the launcher and the commands on copies of the project, in a path with a space, as an ordinary user and, where
# the result can differ, as root as well. The results of drills depend on exact times, so only checks that do not may run beside them, at a lower priority.

ordinary=65534
tests="$home/cli/src/test/launcher"

# copy_tree PLACE [OPTION]: copies the sources and the build; OPTION is one of tar's.
copy_tree() {
    mkdir -p "$1" && (cd "$home" && tar -cf - --exclude=.git --exclude=surefire-reports ${2:+"$2"} .) | (cd "$1" && tar -xpf -)
    [ "$(id -u)" != 0 ] || [ "$1" = "$of_root" ] || chown -R "$ordinary:$ordinary" "$1"
}

# as_ordinary COMMAND...: runs the command as an ordinary user with a separate home directory, passed to Java by an option.
as_ordinary() {
    if [ "$(id -u)" = 0 ]; then
        set -- setpriv --reuid="$ordinary" --regid="$ordinary" --clear-groups \
            env HOME="$user_home" MAVEN_OPTS="-Duser.home=$user_home" "$@"
    fi
    ${execute:-} "$@"
}

# add_up COMMAND...: runs a script of tests, prints its output, and adds its numbers to the totals.
add_up() {
    "$@" >"$scratch/launcher" 2>&1
    add_log "$scratch/launcher"
}

# begin LOG COMMAND...: starts a script of tests in the background, and sets begun to its process id. With exec, the signal of an early end
# reaches the script, which then takes its lab down.
begin() {
    log=$1
    shift
    (execute='exec' && "$@") >"$scratch/$log" 2>&1 &
    begun=$!
    background="$background $begun"
}

# finish LOG PID: waits for such a script, prints its output, and adds its numbers to the totals.
finish() {
    wait "$2"
    background=$(echo "$background " | sed "s/ $2 / /; s/ $//")
    add_log "$scratch/$1"
}

# A shell starts background jobs with SIGINT and SIGQUIT ignored.
with_signals() { ${execute:-} env --default-signal=INT,QUIT "$@"; }

of_root="$scratch/of root/muster" copy="$scratch/of a user/muster" clean="$scratch/a clean copy/muster" metrics="$scratch/metrics"
copy_tree "$copy"
mkdir "$metrics"
[ "$(id -u)" != 0 ] || chown "$ordinary:$ordinary" "$metrics"

# A sample of the drills, one for each kind of fault and recovery; drills.sh without names runs them all.
sample='etcd-leader-kill etcd-leader-isolate postgres-cascading-lag postgres-failover postgres-split-brain postgres-sync-standby-lost postgres-zombie-primary'
if [ "$(id -u)" = 0 ]; then
    copy_tree "$of_root"
    begin drills-of-root with_signals sh "$tests/drills.sh" "$of_root" etcd-quorum-loss
    drills_of_root=$begun
else
    sample="etcd-quorum-loss $sample"
fi
# shellcheck disable=SC2086 # the names are to be split
begin drills as_ordinary env --default-signal=INT,QUIT MUSTER_KEEP_METRICS="$metrics" sh "$copy/cli/src/test/launcher/drills.sh" "$copy" $sample
drills=$begun

# Tests a first start from a copy without a build, with the Maven repository that the build above has filled.
copy_tree "$clean" --exclude=target
if [ "$(id -u)" = 0 ]; then
    mkdir "$user_home/.m2"
    cp -r "${HOME:-/root}/.m2/repository" "$user_home/.m2/"
    chown -R "$ordinary:$ordinary" "$user_home"
fi
first_start() {
    as_ordinary nice "$clean/muster" --version >"$scratch/out" 2>"$scratch/err" &&
        grep -q '^muster: building' "$scratch/err" && [ -s "$scratch/out" ] && return 0
    cat "$scratch/err" >&2
    return 1
}
second_start() {
    as_ordinary "$clean/muster" --version >"$scratch/out" 2>"$scratch/err" && ! [ -s "$scratch/err" ] && return 0
    cat "$scratch/err" >&2
    return 1
}
# Uses the launcher's options, which must match those of the cache, and the mode in which a cache that does not match is an error.
cache_in_use() {
    as_ordinary "$JAVA_HOME/bin/java" -XX:AOTCache="$1/cli/target/muster.aot" -XX:AOTMode=on @"$1/cli/launcher/jvm.options" \
        -cp "$1/cli/target/muster.jar" muster.cli.Main --version >"$scratch/out" && return 0
    cat "$scratch/out" >&2
    return 1
}
count "a clean copy builds itself at its first start, as an ordinary user" first_start
count "the second start says nothing" second_start
count "the ahead-of-time cache fits" cache_in_use "$clean"
count "it also fits a copy in another folder" cache_in_use "$copy"
echo 'another JDK' >"$clean/cli/target/muster.aot.jdk"
count "a cache of another JDK is ignored without a message" second_start
# The launcher's record matches, but the cache is broken: the JVM must ignore it without a message.
: >"$clean/cli/target/muster.aot"
echo "$java_home$jdk_build" >"$clean/cli/target/muster.aot.jdk"
count "a broken cache is ignored without a message" second_start

# These tests change their copy.
add_up as_ordinary nice sh "$clean/cli/src/test/launcher/tests.sh" "$clean" "$untested"

add_up as_ordinary nice sh "$copy/cli/src/test/launcher/secrets.sh" "$copy"
if [ "$(id -u)" = 0 ]; then
    finish drills-of-root "$drills_of_root"
    add_up nice sh "$tests/other-users.sh" "$of_root" 0
    add_up nice sh "$tests/other-users.sh" "$copy" "$ordinary"
    add_up nice sh "$tests/tests.sh" "$of_root" "$untested"
    add_up nice sh "$tests/install.sh" "$home" "$scratch" "$untested"
else
    echo "what other users reach of a lab: only root can act as another user" >>"$untested"
    echo "installing packages, and that no server of the host's starts: only root may install" >>"$untested"
fi

finish drills "$drills"

stage Recovery
add_up as_ordinary sh "$copy/cli/src/test/launcher/promises.sh" "$copy"

# The tests on the cluster mostly wait, so the remaining ones run beside them.
stage "Cluster and commands"
begin cluster with_signals sh "$tests/cluster-tests.sh" "$home" "$untested" "$scratch"
cluster=$begun
# The practice cluster needs both cores while it is built and started. The lab of K3s servers also uses its files.
while ! [ -e "$scratch/cluster tested" ] && kill -0 "$cluster" 2>/dev/null; do sleep 1; done
add_up as_ordinary sh "$copy/cli/src/test/launcher/commands.sh" "$copy"
lab_k3s_stage "$home" "$scratch"
finish cluster "$cluster"
# Uses the build's folders, like the tests on the cluster.
dashboards_stage "$home" "$metrics"
