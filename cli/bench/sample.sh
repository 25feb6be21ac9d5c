#!/bin/sh
# Makes the sample run and the README's picture anew: sample.sh [FOLDER]. Needs Chromium, and a quiet machine.
set -eu
tree=$(cd -- "${0%/*}/../.." && pwd)
drill=etcd-leader-kill
out=${1:-$tree/runbooks/samples/$drill}
scratch=$(mktemp -d /tmp/muster.XXXXXX)
trap 'rm -rf "$scratch"' EXIT

# Builds first, so that the picture has only the run. With this home, the picture shows the usual path of a report.
"$tree/muster" --version
echo "\$ ./muster run $drill" >"$scratch/terminal"
export LC_ALL=C.UTF-8 XDG_CACHE_HOME="${XDG_CACHE_HOME:-$HOME/.cache}"
HOME="$scratch" MUSTER_STATE_HOME="$scratch/.local/state/muster" \
    "$tree/muster" run "$drill" >>"$scratch/terminal" 2>&1 || { cat "$scratch/terminal" && exit 1; }
# The raw files are too large to keep, so their links become text.
raw='command\.txt|drill\.yaml|plan\.json|[a-z]+\.jsonl'
for file in adr.md junit.xml report.html report.json report.md runbook.md; do
    sed -E -e "s|$scratch|~|g" -e "s#\[($raw)\]\([^)]*\)#\1#g" -e "s#<a href=\"($raw)\">[^<]*</a>#\1#g" \
        "$scratch/.local/state/muster/runs/$drill/latest/$file" >"$out/$file"
done

{
    echo '<meta charset="utf-8"><style>i { color: #6d6; font-style: normal }</style><body style="margin: 0; background: #17181b; color: #eee">'
    echo '<pre style="margin: 20px; font: 15px/20px DejaVu Sans Mono, monospace">'
    sed 's/&/\&amp;/g; s/</\&lt;/g; s|✓|<i>&</i>|; s|  holds  |<i>&</i>|; s|^[A-Z].*|<b>&</b>|' "$scratch/terminal"
} >"$scratch/terminal.html"
# Chromium does not start as root with its sandbox.
unconfined=''
[ "$(id -u)" != 0 ] || unconfined=--no-sandbox
chromium --headless ${unconfined:+"$unconfined"} --disable-gpu --disable-background-networking --hide-scrollbars --user-data-dir="$scratch/profile" \
    --window-size="780,$(($(wc -l <"$scratch/terminal") * 20 + 40))" --screenshot="$out/terminal.png" "$scratch/terminal.html"
