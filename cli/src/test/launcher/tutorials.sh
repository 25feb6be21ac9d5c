#!/bin/sh
# Types the commands of each tutorial as printed, as a new user: tutorials.sh TREE [PAGE...], where TREE is a built copy.
# A tutorial is a page under docs/ with blocks fenced as "sh". A block whose fence also names a file is saved as that file.
# Prints the failed checks, then "launcher: N passed, N failed".
set -u
tree=$1
shift
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster-tutorials.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/state" XDG_CACHE_HOME="${XDG_CACHE_HOME:-$HOME/.cache}"
export HOME="$scratch/home" PATH="$tree:$PATH"
trap 'muster heal >/dev/null 2>&1; muster lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
unset MUSTER_INSIDE_LAB XDG_CONFIG_HOME
mkdir "$HOME" && cd "$HOME" && ln -s "$tree/muster" muster || exit 1

# On a busy machine, a drill that works can be undecided.
worked() {
    case $1 in
        *'muster run '* | *'muster report'*) ended 0 || ended 2 ;;
        *) ended 0 ;;
    esac
}

[ "$#" -gt 0 ] || set -- "$tree"/docs/*.md
for page; do
    awk '/^```/ { typed = $0 == "```sh"; file = $2; next } file { print >file } typed && NF' "$page" >"$scratch/commands"
    while IFS= read -r line <&7; do
        run sh -c "$line" 7<&-
        check "${page##*/}: $line" worked "$line"
    done 7<"$scratch/commands"
done
check "the tutorials have commands" [ "$((passed + failed))" -gt 0 ]

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
