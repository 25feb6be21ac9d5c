# Sourced by pods.sh: checks PostgreSQL in the pods without Muster. nodes are the servers' names.

# in_pod POD COMMAND...: runs the command in the pod. Quotes each word, because ssh joins them and the remote shell parses them again.
in_pod() {
    pod=$1
    shift
    words=
    for word; do words="$words '$(printf '%s' "$word" | sed "s/'/'\\\\''/g")'"; done
    on_node "${nodes%%[!a-z0-9.-]*}" "k3s kubectl exec -n muster-postgres $pod -- $words"
}

pods() {
    on_node "${nodes%%[!a-z0-9.-]*}" k3s kubectl get pods -n muster-postgres -o name | sed 's,^pod/,,'
}

# pod_problems: prints every problem. There is none if one server is the primary, all others stream from it, and nothing of a drill is left.
pod_problems() {
    primaries=0
    for each in $(pods); do
        response=$(in_pod "$each" sh /muster/server.sh is-healthy "$each" 2>&1) || echo "$each: $response"
        case $response in *'the only primary'*) primaries=$((primaries + 1)) ;; *'a standby that streams'*) ;; *) echo "$each: $response" ;; esac
        held=$(in_pod "$each" sh -c '[ ! -e /run/muster/held ] || echo "a drill holds it"') || held='does not answer'
        [ -z "$held" ] || echo "$each: $held"
    done
    [ "$primaries" = 1 ] || echo "$primaries primaries"
    health_problems
}

# pods_healthy_within SECONDS: waits until there is no problem; otherwise fails and sets wrong to the remaining ones.
pods_healthy_within() {
    until_uptime=$(($(uptime_seconds) + $1))
    while :; do
        wrong=$(pod_problems)
        [ -n "$wrong" ] || return 0
        [ "$(uptime_seconds)" -lt "$until_uptime" ] || break
        sleep 1
    done
    wrong=$(echo "$wrong" | tr '\n' ';')
    return 1
}

# acknowledged RUN: prints the numbers of the acknowledged writes, one per line.
acknowledged() {
    awk -F '[:,]' '
        /^{"send":/ && /"kind":"write"/ { written[$2] = 1 }
        /^{"done":/ && /"outcome":"acked"/ && ($2 in written) { print $2 }' "$1/history.jsonl" | sort -u
}

# stored_rows SCHEMA SERVER PORT: prints the numbers of the writes that are on a server.
stored_rows() {
    in_pod "$2" sh -c "PGPASSFILE=/run/muster/pgpass psql -XAtqw -h $2.postgres -p $3 -U muster -d muster -c 'SELECT op FROM $1.writes'" 2>/dev/null
}

# missing_of ACKNOWLEDGED RUN: prints the writes that are neither on a running server nor in a copy that a server kept since the run began, one per
# line. Lists in the file stopped the pods whose server does not answer.
missing_of() {
    schema=$(schema_of "$2")
    began=$(basename "$2" | tr -d ':-' | cut -c 1-15)
    : >"$folder/stopped"
    for each in $(pods); do
        stored_rows "$schema" "$each" 5432 || echo "$each" >>"$folder/stopped"
        for copy in $(in_pod "$each" sh /muster/server.sh copies-since "$each" "$began"); do
            in_pod "$each" sh /muster/server.sh serve-copy "$each" "$copy" >/dev/null && stored_rows "$schema" "$each" 5433
            in_pod "$each" sh /muster/server.sh stop-serving-copy "$each"
        done
    done | sort -u >"$folder/standing"
    comm -23 "$1" "$folder/standing"
}

# Prints the name of the run's database schema: the run's name, in characters that need no quotes.
schema_of() {
    run=$(sed -n 's/.*"facts":{"run":"\([^"]*\)".*/\1/p' "$1/journal.jsonl" | head -n 1)
    echo "muster_run_$(echo "$run" | tr 'A-Z' 'a-z' | tr -c 'a-z0-9_\n' '_')"
}
