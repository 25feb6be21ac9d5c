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

# tagged TAG HOME: prints the names of the test classes with that tag, separated by commas. Given to Maven, they save it a JVM for each other module.
tagged() {
    grep -rl --include='*Test.java' "^@Tag(\"$1\")" "$2/cli/src/test" "$2"/drills/*/src/test | sed 's/.*\///; s/\.java$//' | paste -sd , -
}

# count_reports HOME: counts every test in Surefire's reports. A skipped test counts as failed. So does a test class without a
# report, whether its JVM crashed or Surefire does not recognize its name.
count_reports() {
    find "$1" -path '*/target/surefire-reports/TEST-*.xml' >"$scratch/reports"
    while read -r report; do
        tests=$(attribute tests <"$report")
        bad=$(($(attribute failures <"$report") + $(attribute errors <"$report") + $(attribute skipped <"$report")))
        passed=$((passed + tests - bad))
        [ "$bad" = 0 ] || fail "$bad" "$bad of $tests in ${report##*/TEST-}
$(causes <"$report")"
    done <"$scratch/reports"
    find "$1" -path '*/src/test/java/*' -name '*.java' -not -path '*/target/*' >"$scratch/sources"
    while read -r source; do
        grep -q -E '^ *@(Test|Property|Example|ParameterizedTest|TestFactory|RepeatedTest|ArchTest)\b' "$source" || continue
        grep -q -E '^(public )?(abstract class|interface|sealed interface) ' "$source" && continue
        [ ! -e "$scratch/cluster tested" ] && grep -q '^@Tag("cluster")' "$source" && continue
        class=${source##*/src/test/java/}
        class=$(echo "${class%.java}" | tr / .)
        grep -q -F "/TEST-$class.xml" "$scratch/reports" && continue
        fail 1 "$class left no report"
    done <"$scratch/sources"
}
