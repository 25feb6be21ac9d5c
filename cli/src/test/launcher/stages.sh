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

of_root="$scratch/of root/muster" copy="$scratch/of a user/muster" clean="$scratch/a clean copy/muster" metrics="$scratch/metrics"
copy_tree "$copy"
mkdir "$metrics"
[ "$(id -u)" != 0 ] || chown "$ordinary:$ordinary" "$metrics"

# A sample of the drills, one for each kind of fault and recovery; drills.sh without names runs them all.
sample='etcd-leader-kill etcd-leader-isolate postgres-cascading-lag postgres-failover postgres-split-brain postgres-sync-standby-lost postgres-zombie-primary'
if [ "$(id -u)" = 0 ]; then
    copy_tree "$of_root"
    add_up sh "$tests/drills.sh" "$of_root" etcd-quorum-loss
else
    sample="etcd-quorum-loss $sample"
fi
# With exec, the signal of an early end reaches the script, which then takes its lab down.
# shellcheck disable=SC2086 # the names are to be split
(execute='exec' && as_ordinary env --default-signal=INT,QUIT MUSTER_KEEP_METRICS="$metrics" sh "$copy/cli/src/test/launcher/drills.sh" "$copy" $sample) \
    >"$scratch/drills" 2>&1 &
drills=$!
others=$background
background="$others $drills"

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
    add_up nice sh "$tests/other-users.sh" "$of_root" 0
    add_up nice sh "$tests/other-users.sh" "$copy" "$ordinary"
    add_up nice sh "$tests/tests.sh" "$of_root" "$untested"
    add_up nice sh "$tests/install.sh" "$home" "$scratch" "$untested"
else
    echo "what other users reach of a lab: only root can act as another user" >>"$untested"
    echo "installing packages, and that no server of the host's starts: only root may install" >>"$untested"
fi

wait "$drills"
background=$others
add_log "$scratch/drills"

stage "Commands and recovery"
add_up as_ordinary sh "$copy/cli/src/test/launcher/commands.sh" "$copy"
add_up as_ordinary sh "$copy/cli/src/test/launcher/promises.sh" "$copy"

stage Cluster
add_up sh "$tests/cluster-tests.sh" "$home" "$untested" "$scratch"
# The lab of K3s servers uses files that the practice cluster makes when it starts for the first time.
lab_k3s_stage "$home" "$scratch"
# Uses the build's folders, like the tests on the cluster.
dashboards_stage "$home" "$metrics"
