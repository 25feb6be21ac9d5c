#!/bin/sh
# The static checks that need no build: lint.sh TREE UNTESTED. Prints the failed checks, then "launcher: N passed, N failed".
set -u
tree=$1 untested=$2
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster lint.XXXXXX") || exit 1
trap 'rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/selection.sh"
cd "$tree" || exit 1
unchecked=cli/src/test/launcher/unchecked-scripts.txt

# A script is known by its name or by its first line.
find . \( -name target -o -name .git \) -prune -o -type f \( -name '*.sh' -o -name '*.bash' \) -print -o -type f ! -name '*.java' \
    -exec awk '/^#!.*[\/ ](ba|da)?sh( |$)/ { print FILENAME } { nextfile }' {} + | sed 's|^\./||' | sort >"$scratch/scripts"
while read -r script; do
    shell=dash parser='sh'
    case "$script $(head -n 1 "$script")" in *'.bash '* | *' #!'*bash*) shell=bash parser=bash ;; esac
    run "$parser" -n "$script"
    check "$parser -n $script" ended 0
    grep -q -x -F "$script" "$unchecked" && continue
    run shellcheck -x -P "$PWD:$PWD/cli/src/test/launcher:$PWD/cli/bench:SCRIPTDIR" -s "$shell" "$script"
    check "shellcheck $script" ended 0
done <"$scratch/scripts"

run grep -v -x -F -f "$scratch/scripts" "$unchecked"
check "$unchecked names only scripts that exist: delete the other lines" same "$(grep -c -v '^#' "$scratch/out")" 0

if command -v gofmt >/dev/null; then
    run find drills -path '*/src/test/*' -name '*.go' -exec gofmt -s -l {} +
    check "gofmt -s accepts the Go files of the tests" all 'ended 0' '! printed .'
else
    untestable "the format of the rig's Go files" "Go is not installed"
fi

# Only a literal tag at the start of a line can be selected by a stage.
stage_tags | sed 's/.*/: *@Tag("&")$/' >"$scratch/tags"
grep -r -n -E --include='*.java' '^[^*/]*@(org\.junit\.jupiter\.api\.)?Tags?\(' cli/src/test/java drills/*/src/test/java >"$scratch/tagged"
run grep -v -f "$scratch/tags" "$scratch/tagged"
check "every tag of a test is run by a stage: $(stage_tags | paste -sd ' ' -)" ended 1

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
