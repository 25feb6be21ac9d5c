# Sourced by verify: builds, and runs Java tests on that build.
# shellcheck disable=SC2034,SC2154 # verify shares its variables

# How long a test class without a tag may take. It leaves room for a busy machine.
untagged_seconds=300

# build_is_current: exit 0 if the stage "build" has passed on the sources as they are; a deleted file makes its directory newer.
build_is_current() {
    [ -e "$target/verified" ] && [ -e "$target/muster.jar" ] || return 1
    [ -z "$(find "$home/pom.xml" "$home/.mvn" "$home/cli" "$home/drills" "$home/k8s-manifests/postgres/server" \
        \( -name target -o -path '*/src/test/launcher' -o -path '*/cli/bench' \) -prune -o \
        \( -type f -o -path '*/src/*' \) ! -name README.md -newer "$target/verified" -print -quit)" ]
}

# maven LOG WORD...: runs Maven, and prints the lines of its log that show progress.
maven() {
    maven_log=$1
    shift
    echo "log: $maven_log"
    {
        MUSTER_VERIFY_RUN=$scratch mvn -B -ntp -fae -Dstyle.color=never -f "$home/pom.xml" "$@" </dev/null 2>&1
        echo $? >"$scratch/maven"
    } | tee "$maven_log" | grep --line-buffered -E '^\[(ERROR|WARNING)|Tests run:.*(in |Skipped: [1-9])|BUILD'
    [ "$(cat "$scratch/maven")" = 0 ]
}

# leave_labs: ends the labs that this run's Java tests have left, as an interrupted one does. A lab inherits Maven's environment.
leave_labs() {
    grep -lszxF "MUSTER_VERIFY_RUN=$scratch" /proc/[0-9]*/environ | cut -d / -f 3 | while read -r pid; do
        if grep -qsz '/first-process\.sh$' "/proc/$pid/cmdline"; then kill -KILL "$pid" 2>/dev/null; fi
    done
}

# Maven does not compile again only because the compiler's options differ. Classes that the launcher has compiled since verify's last build
# would never get the static checks.
discard_unchecked_classes() {
    for classes in "$home"/cli/target/*classes "$home"/drills/*/target/*classes; do
        if [ ! -e "$target/verify.log" ] || [ -n "$(find "$classes" -name '*.class' -newer "$target/verify.log" -print -quit 2>/dev/null)" ]; then
            rm -rf "$classes"
        fi
    done
}

# Fails on a warning, on unformatted code, and on a test that does not compile.
stage_build() {
    rm -f "$target/verified"
    discard_unchecked_classes
    : >"$target/verified.new"
    maven "$target/verify.log" -T 2 -DskipTests -Dmuster.commit="$(commit_suffix)" verify || build_broken=yes
    count "the build and its static checks" test -z "$build_broken"
    [ -z "$build_broken" ] || return 0
    # Completes the build as the launcher does, so that it does not build again, and starts faster.
    log="$target/verify-startup.log"
    train "$java_home"
    touch -r "$target/verified.new" "$target/stamp"
    mv "$target/verified.new" "$target/verified"
}

# java_tests NAME TAG WORD...: runs the Java tests with this tag on the existing build, and counts them from their reports. The tag "none()" stands
# for the tests without one. The words go to Maven.
java_tests() {
    java_name=$1 java_tag=$2
    shift 2
    rm -rf "$home/cli/target/surefire-reports/$java_name" "$home"/drills/*/target/surefire-reports/"$java_name"
    count "Maven's run of the tests in $java_name" maven "$target/verify-$java_name.log" -P built -Dmuster.reports="$java_name" -Dgroups="$java_tag" \
        -Dmaven.test.failure.ignore=true "$@" test
    count_reports "$home" "$java_name"
    sed -n 's/^untested: //p' "$target/verify-$java_name.log" >>"$untested"
}

stage_unit() {
    java_tests unit 'none()' -T 2 -Djunit.jupiter.execution.timeout.default="$untagged_seconds"
    require_reports "$home" unit ''
    limit_classes "$home" unit "$untagged_seconds"
}

stage_contracts() {
    java_tests contracts contract -T 2 -DforkCount=2
    require_reports "$home" contracts contract
}

# Each module has two JVMs for its tests, because these mostly wait for servers.
stage_servers() {
    case $(uname -m) in
        x86_64 | aarch64) ;;
        *) echo "PostgreSQL 16 to 18: there are no servers for $(uname -m)" >>"$untested" ;;
    esac
    require verify "$installing" patroni || fail 1 "the stage servers lacks Patroni"
    java_tests servers 'servers & !contract' -T 2 -DforkCount=2
    require_reports "$home" servers servers
}

stage_hosts() {
    if ! is_root; then
        echo "runbooks on Debian hosts: containers with systemd need root" >>"$untested"
    elif require verify "$installing" systemd-nspawn debootstrap bwrap; then
        java_tests hosts hosts -Dtest="$(tagged hosts "$home")"
        require_reports "$home" hosts hosts
    else
        fail 1 "the stage hosts lacks systemd-container or debootstrap"
    fi
}

stage_backups() {
    require verify "$installing" bwrap pgbackrest barman etcdctl zstd lz4 xz bzip2 || fail 1 "the stage backups lacks a backup tool"
    java_tests backups backups -DforkCount=2 -Dtest="$(tagged backups "$home")"
    require_reports "$home" backups backups
    as_user backup-checks.sh
    ! is_root || add_up sh "$scripts/backup-checks.sh" "$home"
}

stage_s3() {
    if ! present weed; then
        echo "backup verify --barman-cloud: no S3 server; put SeaweedFS's weed on PATH" >>"$untested"
    elif require verify "$installing" bwrap barman-cloud-restore; then
        java_tests s3 s3 -Dtest="$(tagged s3 "$home")"
        require_reports "$home" s3 s3
    else
        fail 1 "the stage s3 lacks barman-cli-cloud"
    fi
}

# The stage "drills" leaves the metrics of its runs here.
metrics_are_current() { [ -n "$(find "$target/verify-metrics" -name '*.om' -newer "$target/verified" 2>/dev/null)" ] && build_is_current; }

stage_dashboards() {
    export MUSTER_TEST_METRICS="$target/verify-metrics"
    java_tests dashboards drills -Dtest="$(tagged drills "$home")"
    unset MUSTER_TEST_METRICS
    require_reports "$home" dashboards drills
}
