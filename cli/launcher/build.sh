# Sourced by muster, after packages.sh, if the build is older than the sources.

# build: updates cli/target, or exits with 3. If two launches run at once, only one builds. Installs the packages that the build needs.
build() {
    if ! mkdir -p "$target" 2>/dev/null || ! [ -w "$target" ]; then
        echo "muster: the build in $target is missing or older than the sources, and you may not write there:" \
            "let its owner run $home/muster --version" >&2
        exit 3
    fi
    require_jdk muster "$installing" javac || exit 3
    # An ordinary user who must install Maven gets one command, which also installs what the first drill needs.
    programs=''
    present mvn || [ "$(id -u)" = 0 ] || programs="etcd $lab_programs"
    # shellcheck disable=SC2086 # it is several words
    require muster "$installing" mvn flock $programs || exit 3
    log="$target/build.log"
    exec 8>"$target/build.lock"
    flock -n 8 || {
        echo "muster: waiting for another build of $home" >&2
        flock 8
    }
    # Another launch may have finished the build while this one waited.
    stale || return 0
    echo "muster: building, up to a few minutes (log: $log)" >&2
    # The stamp has the time at which the build started, so that files saved during the build count as newer.
    : >"$target/stamp.new"
    if ! JAVA_HOME="$java_home" mvn -B -ntp -Dstyle.color=never -f "$home/pom.xml" -P command -Dmuster.commit="$(commit_suffix)" package >"$log" 2>&1 </dev/null 8>&-; then
        grep -m 3 '^\[ERROR\] .' "$log" >&2 || tail -n 5 "$log" >&2
        echo "muster: the build failed, the whole log is in $log" >&2
        exit 3
    fi
    train "$java_home"
    mv -f "$target/stamp.new" "$target/stamp"
    exec 8>&-
}

# commit_suffix: prints what the version says about the sources: +COMMIT, or +COMMIT.dirty; nothing without git.
commit_suffix() {
    [ -e "$home/.git" ] && commit=$(git -C "$home" describe --always --abbrev=8 --exclude='*' --dirty=.dirty 2>/dev/null) && echo "+$commit"
}

# train RUNTIME [OPTION...]: creates, for that Java runtime, an ahead-of-time cache of loaded and linked classes, which makes every later start faster. Muster works without it, only slower; the
# build's log says why it is missing. Uses two steps, because the JDK's single-step mode does not support a path with a space.
train() {
    rm -f "$target/muster.aot" "$target/small.aot" "$target/muster.aot.jdk"
    runtime=$1
    shift
    set -- "$@" -XX:AOTConfiguration="$target/muster.aot.config" @"$home/cli/launcher/jvm.options" -Dmuster.home="$home" -cp "$target/muster.jar"
    {
        "$java_home/bin/java" -XX:TieredStopAtLevel=1 "$home/cli/launcher/UpdateClasses.java" "$target/muster.jar" picocli &&
            PGSSLMODE=disable "$java_home/bin/java" -XX:TieredStopAtLevel=1 -cp "$target/muster.jar" "$home/cli/launcher/TrainingServers.java" \
                "$runtime/bin/java" -XX:AOTMode=record "$@" muster.cli.StartupTraining \
                'status --endpoints @etcd@' 'status --servers @postgres@ -o json' drills 'runbook etcd-leader-kill' --help &&
            "$runtime/bin/java" -XX:AOTMode=create -XX:AOTCache="$target/muster.aot" "$@" && train_small "$@"
    } >>"$log" 2>&1 </dev/null 8>&-
    rm -f "$target/muster.aot.config"
    [ -s "$target/muster.aot" ] || return 0
    jdk_version "$runtime" && echo "$runtime$jdk_build" >"$target/muster.aot.jdk"
}

# train_small OPTION...: a JVM loads all classes of its cache at its start, so the commands that reach no server have a small one.
train_small() (
    cd "$target" || exit 1
    trap 'rm -f holds.edn broken.edn' EXIT
    # Only the last read of this history is stale.
    cp "$home/cli/launcher/training.edn" broken.edn && head -n -2 broken.edn >holds.edn &&
        "$runtime/bin/java" -XX:AOTMode=record "$@" muster.cli.StartupTraining --help --version 'check holds.edn' 'check holds.edn broken.edn' &&
        "$runtime/bin/java" -XX:AOTMode=create -XX:AOTCache="$target/small.aot" "$@"
)
