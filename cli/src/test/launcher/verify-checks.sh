#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Tests verify itself, on a small tree with a fake Maven: verify-checks.sh TREE. Prints the failed checks, then "launcher: N passed, N failed".
set -u
tree=$1
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster verify-checks.XXXXXX") || exit 1
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/verdicts.sh"
unset MUSTER_TEST_KUBECONFIG MUSTER_TEST_SSH_CONFIG MUSTER_VERIFY_BUILT

small="$scratch/small/muster"
java="$small/drills/engine/src/test/java"
mkdir -p "$small/cli/bench/proof" "$small/cli/src/test/java" "$java" "$small/.mvn" "$small/k8s-manifests/postgres/server" "$scratch/bin"
cp -r "$tree/verify" "$tree/pom.xml" "$small/"
cp -r "$tree/cli/launcher" "$small/cli/"
cp "$tree/cli/bench/proof/children.sh" "$small/cli/bench/proof/"
cp -r "$here" "$small/cli/src/test/"
printf 'final class PlainTest {\n    @Test\n}\n' >"$java/PlainTest.java"
printf '@Tag("servers")\nfinal class ServersTest {\n    @Test\n}\n' >"$java/ServersTest.java"

# Builds a class, or reports PlainTest with the attributes in SUITE.
cat >"$scratch/bin/mvn" <<'END'
#!/bin/sh
echo "$*" >>"$SMALL/../maven"
reports=$SMALL/cli/target/surefire-reports/$(echo "$*" | sed -n 's/.*muster.reports=\([^ ]*\).*/\1/p')
mkdir -p "$SMALL/cli/target/classes" "$reports"
echo "${TEST_PRINTS:-}"
case $* in
    *' verify') touch "$SMALL/cli/target/muster.jar" "$SMALL/cli/target/classes/Checked.class" && echo BUILD ;;
    *) [ -z "$SUITE" ] || echo "<testsuite name=\"PlainTest\" $SUITE>" >"$reports/TEST-PlainTest.xml" ;;
esac
if [ -n "${LEFT_LAB:-}" ] && echo "$*" | grep -q " test$"; then
    setsid sh "$LEFT_LAB" >/dev/null 2>&1 &
    read -r _ <"$LEFT_LAB.ready"
fi
exit "${MAVEN_EXIT:-0}"
END
chmod +x "$scratch/bin/mvn"
make_jdk "$scratch/jdk" 25.0.1
export SMALL="$small" SUITE='time="1.5" tests="3" errors="0" skipped="0" failures="0"'
verify() {
    : >"$scratch/small/maven"
    run env PATH="$scratch/bin:$PATH" JAVA_HOME="$scratch/jdk" JAVA_SEEN="$scratch/java" MUSTER_TEST_RIG=/nonexistent "$small/verify" --no-install "$@"
}
built() { grep -q ' verify$' "$scratch/small/maven"; }
last_line() { same "$(tail -n 1 "$scratch/out")" "$1"; }

verify --help
check "the help lists the stages with their minutes, in 80 columns" all 'ended 0' 'printed "^  catalog  *[0-9]* min "' '! printed "^.\{81\}"'
for words in sevrers --ful '--full unit' '--no-cluster cluster' --failed --k3s '--full --failed'; do
    # shellcheck disable=SC2086 # the words are to be split
    verify $words
    check "verify $words is a usage error" all 'ended 64' 'on_stderr "next: ./verify --help"' '! built'
done

verify unit
check "a stage builds first, and the end says what was left out" all 'ended 0' built 'last_line "5 passed, 0 failed"' \
    'printed "^left to ./verify --full: .* 1 Java test class"'
verify unit
check "a current build is not repeated" all 'ended 0' '! built' 'last_line "4 passed, 0 failed"'
touch -d '1 hour ago' "$small/cli/target/verified" "$small/cli/target/verify.log"
touch "$small/cli/target/classes/Unchecked.class"
verify unit
check "an old build is repeated, without the classes that the launcher compiled" all built '! [ -e "$small/cli/target/classes/Unchecked.class" ]'
SUITE='time="1,200.5" tests="3" errors="0" skipped="0" failures="0"' verify unit
check "a slow class without a tag fails" all 'ended 1' 'printed "PlainTest took 1200 s"'
SUITE='time="1" tests="3" errors="0" skipped="1" failures="0"' verify unit
check "a skipped test fails" all 'ended 1' 'last_line "3 passed, 1 failed"'
SUITE='time="1" tests="0" errors="0" skipped="0" failures="0">
  <testcase name="passes"/>
  <testcase name="fails">
    <failure message="no"/' verify unit
check "a failure in a nested class counts" all 'ended 1' 'last_line "2 passed, 1 failed"'
SUITE='' verify unit
check "a class without a report fails" all 'ended 1' 'printed "PlainTest left no report"' '! printed "ServersTest left"'
SUITE='' TEST_PRINTS='untested: a thing: it is absent' verify unit contracts
check "lanes go on after a failure, and the end names what a test left out" all 'ended 1' 'printed "^contracts .* 0 failed"' \
    'printed "^could not be tested on this machine: a thing: it is absent$"' 'printed "^next: ./verify --failed$"'
verify --failed
check "--failed repeats only that stage" all 'ended 0' 'printed "^unit "' '! printed "^contracts .* min"'
printf '#!/bin/sh\necho "k3s version v1.34.4+k3s1 (at 10.1.2.3)"\n' >"$scratch/bin/ssh"
chmod +x "$scratch/bin/ssh"
echo 'echo "launcher: 1 passed, 0 failed"' >"$small/cli/src/test/launcher/catalog.sh"
SUITE='time="1" tests="1" errors="0" skipped="0" failures="1">
  <testcase name="joins[10.1.2.3]">
    <failure message="10.1.2.3 refused the token hunter2"/' MUSTER_TEST_K3S='' MUSTER_TEST_KUBECONFIG=/hunter2 MUSTER_TEST_SSH_CONFIG=/hunter2 verify --k3s
check "--k3s shows the whole failure to its user" all 'ended 1' 'printed "refused the token"'
run cat "$small/cli/target/k3s-result.txt"
check "its result has the version and the failed test, and no address or secret" all 'printed "^K3s v1.34.4+k3s1$"' 'printed "^    joins$"' \
    '! printed "10.1.2.3\|hunter2"'
for name in cluster installations lab-k3s catalog-k3s; do
    MUSTER_TEST_K3S='' RIG=/nonexistent verify "$name"
    check "the stage $name fails without a cluster" all 'ended 1' 'printed "no K3s cluster.*--no-cluster"'
done
verify unit cluster
check "the lane with the most work starts first" same "$(sed -n 's/^== \(.*\) starts .*/\1/p' "$scratch/out" | xargs)" 'cluster unit'
verify unit cluster --no-cluster
check "--no-cluster leaves that stage out, and says so" all 'ended 0' '! printed "== cluster"' 'printed "cluster"'
MAVEN_EXIT=1 verify build unit
check "no test runs on a build that failed" all 'ended 1' 'last_line "0 passed, 2 failed"'

# Stands for a lab: it holds a lock until it ends, or until the test closes its input.
mkdir "$scratch/lab"
lab="$scratch/lab/first-process.sh"
mkfifo "$lab.ready" "$lab.input"
printf '%s\n' 'exec 9>"$0.lock${OTHER:-}" 7<&-' 'flock 9' 'exec 8<"$0.input"' 'echo >"$0.ready"' 'read -r _ <&8' >"$lab"
exec 7<>"$lab.input"
OTHER=.other sh "$lab" &
read -r _ <"$lab.ready"
export LEFT_LAB="$lab"
verify unit
unset LEFT_LAB
check "a lab that its tests leave is ended, and no other" all 'flock -w 30 "$lab.lock" true' '! flock -n "$lab.lock.other" true'
exec 7<&-

. "$tree/cli/bench/proof/children.sh"
sleep 600 &
sh -c '. "$0" && end_children "$1"' "$tree/cli/bench/proof/children.sh" $!
kill -KILL $!
run wait $!
check "the process of another shell is not ended" ended 137
sleep 60 &
# Until it has become sleep, the child still has this shell's trap.
within 30 grep -qx sleep "/proc/$!/comm"
end_children $!
run wait $!
check "a child is" ended 143

# The small tree's own scripts have been checked in the real tree.
(cd "$small" && echo verify && find cli -name '*.sh' -o -name '*.bash') >"$small/cli/src/test/launcher/unchecked-scripts.txt"
verify lint
check "lint needs no build, and leaves listed scripts alone" all 'ended 0' '! built'
printf '#!/bin/sh\necho $1\n' | tee "$small/drills/new.sh" >"$small/drills/nameless"
echo gone.sh >>"$small/cli/src/test/launcher/unchecked-scripts.txt"
printf 'final class OddTest {\n    @Tag("nightly")\n    @Test\n}\n' >"$java/OddTest.java"
verify lint
cp "$scratch/out" "$scratch/alone"
verify lint build
check "a stage in the background counts like any other" all 'ended 1' 'printed "^lint .* 4 failed"' 'printed "passed, 4 failed$"' \
    'same "$(grep -c FAILED "$scratch/out")" "$(grep -c FAILED "$scratch/alone")"'
check "every new script is linted" all 'ended 1' 'printed "FAILED: shellcheck drills/new.sh"' 'printed "FAILED: shellcheck drills/nameless"'
check "a tag that no stage runs fails" all 'printed "FAILED: every tag"' 'printed "OddTest.java:2:"'
check "a listed script that is gone fails" printed gone.sh

# judged SED: prints the result of "sound" for the sample run's report after that change.
judged() {
    sed "$1" "$tree/runbooks/samples/etcd-leader-kill/report.json" >"$scratch/report.json"
    sound "$scratch/report.json" >"$scratch/out" && echo "sound $(exit_for "$scratch/report.json")"
}
check "a run that holds is sound" same "$(judged '')" 'sound 0'
check "so is one that breaks a limit of time" same "$(judged '/"check" : "write-gap"/{n;s/holds/broken/;}')" 'sound 1'
for name in lost-writes fault-effective redundancy-returns linearizable; do
    check "a run whose $name is broken is not" same "$(judged '/"check" : "'"$name"'"/{n;s/holds/broken/;}')" ''
done
check "nor is one whose writes were not read back" same "$(judged '/"check" : "lost-writes"/{n;s/holds/undecided/;}')" ''

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
