# Sourced by soak.sh, signals.sh and races.sh: checks the nodes of a lab without Muster. The lab's directory is "$folder/state/lab".

# members_of FIELD: prints a numeric field of each member in the lab's record, in the order of the members.
members_of() {
    sed -n "s/.*\"$1\" : \([0-9]*\).*/\1/p" "$folder/state/lab/lab.json"
}

on_node() {
    holder=$1
    shift
    userns=$(sed -n 's/^USERNS=//p' "$folder/state/lab/enter")
    if [ "$userns" = 1 ]; then
        nsenter --user="/proc/$holder/ns/user" --preserve-credentials --net="/proc/$holder/ns/net" "$@"
    else
        nsenter --net="/proc/$holder/ns/net" "$@"
    fi
}

# Prints the names of the lab's members, in the same order.
names_of_members() {
    sed -n 's/.*"name" : "\([a-z0-9]*\)".*/\1/p' "$folder/state/lab/lab.json"
}

# Prints a server's process id. Each server has its own path in its arguments. New children of PostgreSQL have the same, so the lowest id counts.
process_of() {
    case $1 in
        m*) mark=--data-dir=$folder/state/lab/$1/disk/data ;;
        p*) mark=--config_file=$folder/state/lab/$1/postgresql.conf ;;
    esac
    printf '%s\n' "$mark" | grep -lzFx -f - /proc/[0-9]*/cmdline 2>/dev/null | cut -d / -f 3 | sort -n | head -n 1
}

# health_problems: prints every problem on the nodes. There is none if every member runs, neither it nor a child process is suspended, no packet filter and no
# setting of a drill is left, and no automatic recovery is pending.
health_problems() {
    for each in $(names_of_members); do
        process=$(process_of "$each")
        case $(sed 's/^.*) //; s/ .*//' "/proc/${process:-none}/stat" 2>/dev/null) in
            [SRD]) ;;
            '') echo "$each does not run" ;;
            *) echo "$each is stopped" ;;
        esac
        cat /proc/[0-9]*/stat 2>/dev/null | sed 's/^.*) //' | awk -v of="${process:-none}" -v name="$each" '
            $1 ~ /^[Tt]$/ && $2 == of { stopped++ }
            END { if (stopped) print stopped " children of " name " are stopped" }'
        [ ! -e "$folder/state/lab/$each/drill.conf" ] || echo "$each runs with settings of a drill"
        for armed_fault in "$folder/state/lab/$each/guard/harms"/*; do
            [ -e "$armed_fault/armed" ] && [ -e "$armed_fault/unhealed" ] && echo "on $each is open: $(cat "$armed_fault/what" 2>/dev/null || echo "${armed_fault##*/}")"
        done
    done
    for holder in $(members_of holderPid); do
        on_node "$holder" nft list tables | sed -n 's/^table .*\(muster_.*\)/there is a filter \1/p'
    done
}

# unserved: prints problems that only requests to the members show. Runs last, because it may wait for timeouts. Needs the output of "muster lab env".
unserved() {
    case $(names_of_members) in
        m*) unserved_etcd ;;
        p*) unserved_postgres ;;
    esac
}

# Checks that every member accepts a write, and that all are voters.
unserved_etcd() {
    for name in $(names_of_members); do
        at_member "$name" --command-timeout=4s put muster-soak "$turn" >/dev/null 2>&1 || echo "no write through $name"
    done
    voters=$(at_member "$name" --command-timeout=4s member list 2>/dev/null | grep -c ', started, .*, false$')
    [ "$voters" = 3 ] || echo "$voters of 3 voters"
}

# at_member NAME WORD...: runs etcdctl with only that member of $ETCDCTL_ENDPOINTS.
at_member() {
    endpoint=$(printf '%s\n' "$ETCDCTL_ENDPOINTS" | tr , '\n' | grep "/$1\$")
    shift
    ETCDCTL_ENDPOINTS="$endpoint" etcdctl "$@"
}

# Checks that there is one primary, all other servers stream from it, a new write reaches each of them, and all clocks are correct.
unserved_postgres() {
    primaries=0 standbys=0
    for name in $(names_of_members); do
        answer=$(ask_server "$name" "SELECT pg_is_in_recovery() || ' ' || extract(epoch FROM clock_timestamp())::bigint") || {
            echo "no answer of $name: $answer"
            continue
        }
        off=$((${answer##* } - $(date +%s)))
        [ "$off" -ge -5 ] && [ "$off" -le 5 ] || echo "the clock of $name is $off s off"
        case $answer in
            'false '*) primaries=$((primaries + 1)) primary=$name ;;
            'true '*) standbys=$((standbys + 1)) ;;
        esac
    done
    if [ "$primaries" != 1 ]; then
        echo "$primaries primaries"
        return
    fi
    streaming=$(ask_server "$primary" "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'")
    [ "$streaming" = "$standbys" ] || echo "$streaming of $standbys standbys stream"
    ask_server "$primary" "CREATE TABLE IF NOT EXISTS soak (turn int PRIMARY KEY, at timestamptz);
        INSERT INTO soak VALUES ($turn, now()) ON CONFLICT (turn) DO UPDATE SET at = now()" >/dev/null ||
        echo "no write to $primary"
    written=$(ask_server "$primary" "SELECT at FROM soak WHERE turn = $turn")
    for name in $(names_of_members); do
        [ "$(ask_server "$name" "SELECT at FROM soak WHERE turn = $turn")" = "$written" ] || echo "the last write is not seen at $name"
    done
}

# ask_server NAME SQL: prints that server's response.
ask_server() {
    eval "port=\$PGPORT_$1"
    timeout 5 psql -XAtqw -v ON_ERROR_STOP=1 -p "$port" -d postgres -c "$2" 2>&1
}

# healthy_within SECONDS: waits until there is no problem; otherwise fails and sets wrong to the remaining ones.
healthy_within() {
    # Sets the addresses of the servers. Asks Muster only if the lab was replaced since the last call.
    [ "$folder/env" -nt "$folder/state/lab/lab.json" ] || "$muster" lab env >"$folder/env" || rm -f "$folder/env"
    eval "$(cat "$folder/env")"
    until_uptime=$(($(uptime_seconds) + $1))
    while :; do
        wrong=$(health_problems)
        [ -n "$wrong" ] || wrong=$(unserved)
        [ -n "$wrong" ] || return 0
        [ "$(uptime_seconds)" -lt "$until_uptime" ] || break
        sleep 0.5
    done
    wrong=$(echo "$wrong" | tr '\n' ';')
    return 1
}

uptime_seconds() {
    cut -d . -f 1 /proc/uptime
}

# seconds_to_deadline: prints the time until the last recovery deadline; 0 if no recovery is pending.
seconds_to_deadline() {
    last=$(cat "$folder/state/lab"/*/guard/harms/*/deadline 2>/dev/null | awk '{ if ($2 > last) last = $2 } END { print int(last / 100) + 1 }')
    left=$((last - $(uptime_seconds)))
    [ "$left" -gt 0 ] || left=0
    echo "$left"
}

# locked: prints the nodes that are locked now, each with its lock record.
locked() {
    for lock in "$folder/state/lab"/*/guard/lock; do
        [ ! -s "$lock" ] || awk -v now="$(uptime_seconds)" '$4 > now * 100 { print FILENAME ": " $0 }' "$lock"
    done
}

# open_in_ledger: prints the faults in the ledger that are not recorded as recovered, in the words with which the next run must report them.
open_in_ledger() {
    # An incomplete line was never synced to disk, so it is ignored.
    sed -n 's/"format":[0-9]*,//; s/^{"is":"\(intent\|struck\)","run":"\([^"]*\)","injection":\([0-9]*\)\(.*\),"crc":"[0-9a-f]\{8\}"}$/\1 \2 \3 \4/p' \
        "$folder/state/ledger.jsonl" 2>/dev/null | awk '
        $1 == "struck" { delete open[$2 " " $3]; next }
        {
            match($0, /"fault":"[^"]*"/); fault = substr($0, RSTART + 9, RLENGTH - 10)
            match($0, /"member":"[^"]*"/); member = substr($0, RSTART + 10, RLENGTH - 11)
            open[$2 " " $3] = fault " of " member " on lab (" $2 ")"
        }
        END { for (key in open) print open[key] }' | sort
}

# open_on_nodes: prints the faults that are armed on the nodes, in words that the report must contain.
open_on_nodes() {
    for armed_fault in "$folder/state/lab"/*/guard/harms/*; do
        [ ! -s "$armed_fault/what" ] || cat "$armed_fault/what"
    done
}
