#!/bin/sh
# Verifies the rows that reconcile reports on a K3s cluster against what psql shows on both servers before the rewind. Creates a split brain between
# two PostgreSQL pods and writes random rows on both sides. reconcile must report exactly the rows that the rewind discards, each with the correct
# kind of change, and the kept copy must still show all rows of that side. Changes a real cluster: the rows on its losing side are discarded.
#
#   pod-rows.sh --kubeconfig FILE --context NAME --ssh CONFIG [--loads N] [--lock FILE] [--results FILE]
#
#   --loads N        how many workloads; default 3
#   --lock FILE      locks FILE (flock) during each workload, for a cluster that others use too
#   --results FILE   appends one line per workload to FILE
#
# Exits with 1 if the rows differ, or if the servers are not a primary and its standby afterwards.
set -u
here=$(cd -- "${0%/*}" && pwd) || exit 1
. "$here/proof/site.sh"
loads=3 lock=/dev/null results=/dev/null
read_flags "loads lock results" "$@"
. "$here/proof/node-k3s.sh"
. "$here/proof/pod-servers.sh"
. "$here/proof/chance.sh"
begin_site rows
"$muster" site allow drilled >/dev/null || exit 3

# reported_rows SERVER SQL: runs a query on that server and prints the result.
reported_rows() {
    in_pod "$1" sh -c "PGPASSFILE=/run/muster/pgpass psql -XAtqw -v ON_ERROR_STOP=1 -h $1.postgres -U muster -d muster -c \"$2\""
}

rows_of() {
    reported_rows "$1" 'SELECT id, v FROM drilled ORDER BY id'
}

# roles: sets primary and standby to the names of the pods with these roles.
roles() {
    for each in $(pods); do
        case $(in_pod "$each" sh /muster/server.sh is-healthy "$each" 2>&1) in
            *'the only primary'*) primary=$each ;;
            *'a standby that streams'*) standby=$each ;;
        esac
    done
}

# changes SIDE: prints random INSERT, UPDATE and DELETE statements. Every value is written only once.
changes() {
    number=0
    while [ "$number" -lt 60 ]; do
        number=$((number + 1))
        case $(below 4) in
            0) echo "INSERT INTO drilled VALUES ($((1000 + $(below 80))), '$1 $number') ON CONFLICT (id) DO UPDATE SET v = excluded.v;" ;;
            1 | 2) echo "UPDATE drilled SET v = '$1 $number' WHERE id = $((1 + $(below 200)));" ;;
            3) echo "DELETE FROM drilled WHERE id = $((1 + $(below 200)));" ;;
        esac
    done
}

# expected_rows: prints the rows that changed since the fork and that the rewind of the losing side discards, each with its kind of change.
expected_rows() {
    awk -F '|' '
        FILENAME ~ /fork$/ { fork[$1] = $2; keys[$1] = 1; next }
        FILENAME ~ /loser$/ { ours[$1] = $2; keys[$1] = 1; next }
        { theirs[$1] = $2; keys[$1] = 1 }
        END {
            for (key in keys) {
                stood = key in fork; own = key in ours; other = key in theirs
                if (own == other && (!own || ours[key] == theirs[key])) continue
                changed = own && (!stood || ours[key] != fork[key])
                moved = other && (!stood || theirs[key] != fork[key])
                if (own && other) word = changed && moved ? "changed on both sides" : changed ? "changed here" : ""
                else if (own) word = !stood ? "only here" : changed ? "changed here, deleted there" : ""
                else word = !stood ? "" : moved ? "deleted here, changed there" : "deleted here"
                if (word != "") print key ": " word
            }
        }' "$folder/fork" "$folder/loser" "$folder/winner" | sort
}

load() {
    pods_healthy_within 60 || { report_result left "$wrong" && return; }
    roles
    reported_rows "$primary" 'SET client_min_messages = warning; DROP TABLE IF EXISTS drilled; CREATE TABLE drilled (id int PRIMARY KEY, v text);
        INSERT INTO drilled SELECT id, id::text FROM generate_series(1, 200) id' || { report_result left "$primary takes no table" && return; }
    until [ "$(reported_rows "$standby" 'SELECT count(*) FROM drilled' 2>/dev/null)" = 200 ]; do sleep 0.2; done
    rows_of "$primary" >"$folder/fork"
    in_pod "$standby" sh /muster/server.sh promote "$standby" >/dev/null || { report_result left "$standby is not promoted" && return; }
    reported_rows "$primary" "$(changes "$primary")"
    reported_rows "$standby" "$(changes "$standby")"
    rows_of "$primary" >"$folder/loser"
    rows_of "$standby" >"$folder/winner"
    expected_rows >"$folder/truth"
    rm -rf "$MUSTER_STATE_HOME/reconciliations"
    "$muster" reconcile --site drilled --winner "$standby" --confirm "$primary" >"$folder/out" 2>&1 </dev/null
    code=$?
    # A CSV field that contains a comma is quoted.
    sed -n '2,$s/^"\{0,1\}\([a-z, ]*[a-z]\)"\{0,1\},\([0-9]*\),.*/\2: \1/p' \
        "$MUSTER_STATE_HOME"/reconciliations/*/salvage/muster/public.drilled.csv | sort >"$folder/named"
    rows_of "$primary" >"$folder/after"
    copy=$(ls "$MUSTER_STATE_HOME/reconciliations")
    "$muster" reconcile --site drilled open "$copy" -- -XAtc 'SELECT id, v FROM drilled ORDER BY id' >"$folder/kept" 2>"$folder/open" </dev/null
    if [ "$code" != 0 ]; then
        report_result left "reconcile ended with $code: $(tail -n 3 "$folder/out" | tr '\n' ' ')"
    elif ! diff "$folder/truth" "$folder/named" >"$folder/diff"; then
        report_result differ "$(head -n 6 "$folder/diff" | tr '\n' ' ')"
    elif ! cmp -s "$folder/winner" "$folder/after"; then
        report_result left "$primary does not show what $standby has"
    elif ! cmp -s "$folder/loser" "$folder/kept"; then
        report_result left "the kept copy of $primary does not show what it had: $(tail -n 1 "$folder/open")"
    elif ! pods_healthy_within 60; then
        report_result left "$wrong"
    else
        report_result same "$(wc -l <"$folder/truth") rows, $(grep -c both "$folder/truth") of them changed on both sides"
    fi
}

report_result() {
    line="load $turn of $loads: $1 ($2)"
    echo "$line" | tee -a "$results"
    [ "$1" = same ] || failed=1
}

failed=0 turn=0
while [ "$turn" -lt "$loads" ]; do
    turn=$((turn + 1))
    exec 9>>"$lock"
    flock 9
    load
    exec 9>&-
done
exit "$failed"
