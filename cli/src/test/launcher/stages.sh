# Sourced by verify: the stages that test the launcher and the commands. They work on copies of the project, in a path with a space, as an ordinary user
# and, where the result can differ, as root as well.
# shellcheck disable=SC2154 # verify shares its variables

ordinary=65534

is_root() { [ "$(id -u)" = 0 ]; }

# copy_tree PLACE OWNER [OPTION]: copies the sources and the build, unless PLACE exists; OPTION is one of tar's.
copy_tree() {
    [ ! -d "$1" ] || return 0
    mkdir -p "$1" && (cd "$home" && tar -cf - --warning=no-file-changed --exclude=.git --exclude='surefire*' --exclude=newer-servers \
        --exclude=./cli/target/dist --exclude=./cli/target/stages --exclude=./cli/target/verify-runs \
        --exclude='./cli/target/*.log' ${3:+"$3"} .) | (cd "$1" && tar -xpf -)
    ! is_root || chown -R "$2:$2" "$1"
}

user_copy() { copy="$scratch/of a user/muster" && copy_tree "$copy" "$ordinary"; }
root_copy() { of_root="$scratch/of root/muster" && copy_tree "$of_root" 0; }

# as_ordinary COMMAND...: runs the command as an ordinary user with a separate home directory, passed to Java by an option.
as_ordinary() {
    if is_root; then
        chown "$ordinary:$ordinary" "$user_home"
        set -- setpriv --reuid="$ordinary" --regid="$ordinary" --clear-groups \
            env HOME="$user_home" MAVEN_OPTS="-Duser.home=$user_home" "$@"
    fi
    "$@"
}

# add_up COMMAND...: runs a script of tests, prints its output, and adds its numbers to the totals.
add_up() {
    "$@" >"$scratch/launcher" 2>&1
    add_log "$scratch/launcher"
}

# as_user SCRIPT WORD...: runs a script of tests on the ordinary user's copy.
as_user() {
    user_copy
    user_script=$1
    shift
    add_up as_ordinary sh "$copy/cli/src/test/launcher/$user_script" "$copy" "$@"
}

stage_lint() { add_up sh "$scripts/lint.sh" "$home" "$untested"; }
stage_smoke() { as_user smoke.sh; }
stage_commands() { as_user commands.sh; }
stage_recovery() { as_user promises.sh; }

# first_start TREE, second_start TREE: exit 0 if the launcher builds, and if it says nothing.
first_start() {
    as_ordinary "$1/muster" --version >"$scratch/out" 2>"$scratch/err" &&
        grep -q '^muster: building' "$scratch/err" && [ -s "$scratch/out" ] && return 0
    cat "$scratch/err" >&2
    return 1
}
second_start() {
    as_ordinary "$1/muster" --version >"$scratch/out" 2>"$scratch/err" && ! [ -s "$scratch/err" ] && return 0
    cat "$scratch/err" >&2
    return 1
}
# Uses the launcher's options, which must match those of the cache, and the mode in which a cache that does not match is an error.
cache_in_use() {
    for cache in muster small; do
        as_ordinary "$JAVA_HOME/bin/java" -XX:AOTCache="$1/cli/target/$cache.aot" -XX:AOTMode=on @"$1/cli/launcher/jvm.options" \
            -cp "$1/cli/target/muster.jar" muster.cli.Main --version >"$scratch/out" || { cat "$scratch/out" >&2 && return 1; }
    done
}

stage_launcher() {
    # These tests change their copy.
    changed="$scratch/a changed copy/muster"
    copy_tree "$changed" "$ordinary"
    count "the ahead-of-time cache fits a copy in another folder" cache_in_use "$changed"
    echo 'another JDK' >"$changed/cli/target/muster.aot.jdk"
    count "a cache of another JDK is ignored without a message" second_start "$changed"
    # The launcher's record matches, but the cache is broken: the JVM must ignore it without a message.
    : >"$changed/cli/target/small.aot"
    echo "$java_home$jdk_build" >"$changed/cli/target/muster.aot.jdk"
    count "a broken cache is ignored without a message" second_start "$changed"
    add_up as_ordinary sh "$changed/cli/src/test/launcher/tests.sh" "$changed" "$untested"
    if is_root; then
        root_copy
        add_up sh "$scripts/tests.sh" "$of_root" "$untested"
    fi
    add_up sh "$scripts/verify-checks.sh" "$home"
}

stage_install() {
    # Tests a first start from a copy without a build, with the Maven repository that the build has filled.
    clean="$scratch/a clean copy/muster"
    if is_root; then
        mkdir "$user_home/.m2"
        cp -r "${HOME:-/root}/.m2/repository" "$user_home/.m2/"
        chown -R "$ordinary:$ordinary" "$user_home"
    fi
    copy_tree "$clean" "$ordinary" --exclude=target
    count "a clean copy builds itself at its first start, as an ordinary user" first_start "$clean"
    count "the second start says nothing" second_start "$clean"
    count "the ahead-of-time cache fits" cache_in_use "$clean"
    if is_root; then
        add_up sh "$scripts/install.sh" "$home" "$scratch" "$untested"
    else
        echo "installing packages, and that no server of the host's starts: only root may install" >>"$untested"
    fi
}

stage_package() {
    if ! is_root; then
        echo "installing Muster on a clean Debian: only root can make one" >>"$untested"
    elif require verify "$installing" debootstrap git; then
        add_up sh "$scripts/installed.sh" "$home"
    else
        fail 1 "the stage package lacks debootstrap or git"
    fi
}

stage_users() {
    as_user secrets.sh
    if is_root; then
        root_copy
        add_up sh "$scripts/other-users.sh" "$of_root" 0
        add_up sh "$scripts/other-users.sh" "$copy" "$ordinary"
    else
        echo "what other users reach of a lab: only root can act as another user" >>"$untested"
    fi
}

# Runs one drill for each kind of fault and recovery. Their results depend on exact times.
stage_drills() {
    set -- etcd-leader-kill etcd-leader-isolate postgres-cascading-lag postgres-failover postgres-split-brain postgres-sync-standby-lost \
        postgres-zombie-primary
    export MUSTER_KEEP_METRICS="$scratch/metrics"
    mkdir "$MUSTER_KEEP_METRICS"
    if is_root; then
        chown "$ordinary:$ordinary" "$MUSTER_KEEP_METRICS"
        root_copy
        add_up env -u MUSTER_KEEP_METRICS sh "$scripts/drills.sh" "$of_root" etcd-quorum-loss
    else
        set -- etcd-quorum-loss "$@"
    fi
    as_user drills.sh "$@"
    rm -rf "$target/verify-metrics"
    cp -r "$MUSTER_KEEP_METRICS" "$target/verify-metrics"
    unset MUSTER_KEEP_METRICS
}

stage_programs() {
    command -v go >/dev/null || echo "the starters of muster node new: Go is not installed" >>"$untested"
    count "each planted bug is caught and named" sh "$home/cli/bench/planted-bugs.sh" 1 planted
}

# kept_runs: prints the folder in which this stage leaves its runs for the stage "pages", and deletes the earlier ones.
kept_runs() {
    mkdir -p "$target/verify-runs" && rm -rf "$target/verify-runs/$stage" && echo "$target/verify-runs/$stage"
}

catalog_share() {
    as_ordinary env MUSTER_TEST_SHARE="$1/2" MUSTER_KEEP_RUNS="$user_home/runs" \
        sh "$copy/cli/src/test/launcher/catalog.sh" "$copy" lab "$untested" >"$results/catalog-$1.log" 2>&1 </dev/null
}

# Drills mostly wait, so two labs share them.
stage_catalog() {
    user_copy
    # A pipeline runs both at once. Unlike jobs in the background, they still get Ctrl-C.
    catalog_share 1 | catalog_share 2
    for share in 1 2; do add_log "$results/catalog-$share.log"; done
    kept=$(kept_runs)
    [ ! -d "$user_home/runs" ] || mv "$user_home/runs" "$kept"
}

stage_pages() {
    require verify "$installing" chromium || fail 1 "the stage pages lacks Chromium"
    export MUSTER_TEST_RUNS="$target/verify-runs"
    java_tests pages pages -Dtest="$(tagged pages "$home")"
    unset MUSTER_TEST_RUNS
    require_reports "$home" pages pages
}

stage_tutorials() {
    require verify "$installing" python3 || fail 1 "the stage tutorials lacks Python"
    as_user tutorials.sh
}

stage_catalog_k3s() {
    enter_cluster || return 0
    # Applies the manifests, which some drills need.
    java_tests manifests cluster -Dtest='ManifestsTest#apply_*'
    add_up env MUSTER_KEEP_RUNS="$(kept_runs)" sh "$scripts/catalog.sh" "$home" cluster "$untested"
    leave_cluster
}
