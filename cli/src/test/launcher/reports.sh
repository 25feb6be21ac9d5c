# Sourced by verify. Counts passed and failed tests.

passed=0 failed=0

# fail COUNT WHAT: counts failed tests. verify prints all of them at its end.
fail() {
    failed=$((failed + $1))
    echo "FAILED: $2" >>"$scratch/failures"
}

# count NAME COMMAND...: counts one check of verify's own, which passes if the command succeeds.
count() {
    count_name=$1
    shift
    if "$@"; then
        passed=$((passed + 1))
    else
        echo "FAILED: $count_name" >&2
        fail 1 "$count_name"
    fi
}

# add_log LOG: prints a log of tests that ran in another process, and adds the numbers in its last line to the totals.
add_log() {
    cat "$1"
    grep '^FAILED: ' "$1" >>"$scratch/failures"
    grep '^repeated: ' "$1" >>"$scratch/repeated"
    sum=$(sed -n 's/^launcher: \([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$1")
    [ -n "$sum" ] || { sum='0 1' && echo "FAILED: a script of the launcher's tests ended early" >>"$scratch/failures"; }
    passed=$((passed + ${sum% *}))
    failed=$((failed + ${sum#* }))
}

# attribute NAME: prints a numeric attribute of the test suite in the report on standard input.
attribute() { sed -n '/<testsuite /,/>/{s/.* '"$1"'="\([0-9]*\)".*/\1/p;}' | head -n 1; }

# causes: prints the name of each test in the report on standard input that did not pass, with both ends of its message.
causes() {
    sed -n -e '/<testcase /{h;d;}' -e '/^ *<\(failure\|error\|skipped\)/{H;g;s/.* name="\([^"]*\)".*\n *<\([a-z]*\)\( message="\)*/    \1: \2: /;p;}' |
        sed -e 's/&#10;/ /g' -e 's/" type=".*//' -e 's/&quot;/"/g' -e 's/&lt;/</g' -e 's/&gt;/>/g' -e 's/&amp;/\&/g' |
        sed -E 's/^(.{300}).{5,}(.{500})$/\1 ... \2/'
}

# test_classes HOME [TAG]: prints the source of each test class; with TAG, of those that have this tag, or no tag if it is empty. A tag on a single
# method does not count, unless every test has one: then the class is not without a tag.
test_classes() {
    grep -r -l -E --include='*.java' '^ *@(Test|Property|Example|ParameterizedTest|TestFactory|RepeatedTest|ArchTest)\b|^(final )?class .*Test extends ' \
        "$1/cli/src/test/java" "$1"/drills/*/src/test/java | while read -r source; do
        grep -q -E '^(public )?(abstract class|interface|sealed interface) ' "$source" && continue
        case ${2-any} in
            any) ;;
            '') ! grep -q '^@Tag(' "$source" && [ "$(grep -c '^    @Tag(' "$source")" != "$(grep -c -E '^    @(Test|ParameterizedTest)\b' "$source" | sed 's/^0$/none/')" ] ;;
            *) grep -q "^@Tag(\"$2\")" "$source" ;;
        esac && echo "$source"
    done
}

# tagged TAG HOME: prints the names of the test classes that use that tag, separated by commas. Given to Maven, they save it a JVM for each other module.
tagged() {
    grep -rl --include='*Test.java' "@Tag(\"$1\")" "$2/cli/src/test" "$2"/drills/*/src/test | sed 's/.*\///; s/\.java$//' | paste -sd , -
}

# reports_of HOME NAME: prints the paths of Surefire's reports from the run with this name.
reports_of() {
    find "$1/cli/target/surefire-reports/$2" "$1"/drills/*/target/surefire-reports/"$2" -name 'TEST-*.xml' 2>/dev/null
}

# count_reports HOME NAME: counts every test in the reports of that run. A skipped test counts as failed.
count_reports() {
    reports_of "$1" "$2" >"$scratch/reports"
    cat "$scratch/reports" >>"$scratch/all reports"
    while read -r report; do
        tests=$(attribute tests <"$report")
        bad=$(($(attribute failures <"$report") + $(attribute errors <"$report") + $(attribute skipped <"$report")))
        # The totals in a report leave out the tests of nested classes.
        listed=$(grep -c '^  <testcase ' "$report")
        if [ "$listed" -gt "$tests" ]; then
            tests=$listed bad=$(grep -c -E '^    <(failure|error|skipped)[ />]' "$report")
        fi
        passed=$((passed + tests - bad))
        [ "$bad" = 0 ] || fail "$bad" "$bad of $tests in ${report##*/TEST-}
$(causes <"$report")"
    done <"$scratch/reports"
}

# without_report LIST: prints the name of each class on standard input that has no report in the file LIST.
without_report() {
    sed 's|.*/src/test/java/||; s/\.java$//' | tr / . | while read -r class; do
        grep -q -s -F "/TEST-$class.xml" "$1" || echo "$class"
    done
}

# require_reports HOME NAME TAG [EXCEPT]: a class with this tag and without a report counts as failed, whether its JVM crashed or Surefire does not
# recognize its name. Classes with the tag EXCEPT belong to another run.
require_reports() {
    reports_of "$1" "$2" >"$scratch/reports"
    test_classes "$1" "${4:-no tag}" >"$scratch/excepted"
    for class in $(test_classes "$1" "$3" | grep -v -x -F -f "$scratch/excepted" | without_report "$scratch/reports"); do
        fail 1 "$class left no report"
    done
}

# limit_classes HOME NAME SECONDS: a class of that run that took longer counts as failed.
limit_classes() {
    reports_of "$1" "$2" >"$scratch/reports"
    while read -r report; do
        took=$(sed -n '/<testsuite /,/>/s/.* time="\([0-9,]*\).*/\1/p' "$report" | head -n 1 | tr -d ,)
        class=${report##*/TEST-}
        [ "$took" -le "$3" ] || fail 1 "${class%.xml} took $took s, and a class without a tag may take $3: make it faster, or add @Tag(\"servers\")"
    done <"$scratch/reports"
}

# unrun_classes: prints how many test classes no stage has run.
unrun_classes() { test_classes "$home" | without_report "$scratch/all reports" | wc -l; }
