#!/bin/sh
# Creates the template of a PostgreSQL data directory, unless it exists: the output of initdb with Muster's roles, a database, and a replication
# slot for each server. Every server of every lab starts from a copy of it. All labs of a machine therefore share a system identifier, which is
# safe because labs never connect to each other.
#
#   sh template.sh        reads settings in the same directory; runs in the lab's PID namespace
#
# A template is valid for one version of PostgreSQL and one version of this script. It is created under another name, synced to disk and renamed;
# before each use, the names and sizes of its files are compared with the recorded ones.
set -eu
export LC_ALL=C
lab=$(cd "$(dirname "$0")" && pwd)
. "$lab/settings"
. "$lab/identity.sh"

version=$("$postgres_folder/postgres" --version | sed 's/^[^0-9]*\([0-9.]*\).*/\1/')
template=$templates/$version-$(cksum <"$lab/template.sh" | cut -d ' ' -f 1)
mkdir -p "$templates"
chmod 700 "$templates"
exec 7>"$templates/lock"
flock 7

sizes() {
    (cd "$1/data" && find . -type f -printf '%P %s\n' | sort | cksum)
}

is_complete() {
    [ -s "$template/sizes" ] && [ "$(cat "$template/sizes")" = "$(sizes "$template")" ]
}

if ! is_complete; then
    # Created in a directory where the servers' user can write.
    new=$lab/p1/template
    rm -rf "$templates/$version-"* "$new"
    mkdir "$new"
    give_to_server "$new"
    as_server "$postgres_folder/initdb" --pgdata="$new/data" --username=muster --auth=trust --encoding=UTF8 \
        --locale=C.UTF-8 --no-sync --no-instructions >"$templates/initdb.log" 2>&1 || {
        echo "initdb failed: $(tail -n 1 "$templates/initdb.log")" >&2
        exit 1
    }
    as_server "$postgres_folder/postgres" --single -F -j -D "$new/data" template1 >"$templates/initdb.log" 2>&1 <<'END' || {
CREATE ROLE repl REPLICATION LOGIN;

CREATE DATABASE muster;

SELECT pg_create_physical_replication_slot(name) FROM unnest(ARRAY['p1', 'p2', 'p3']) AS name;

END
        echo "the template's roles cannot be made: $(tail -n 1 "$templates/initdb.log")" >&2
        exit 1
    }
    sizes "$new" >"$new/sizes"
    sync -f "$new"
    mv "$new" "$template"
fi
ln -sfn "$template" "$lab/template"
