# Sourced by the scripts that inject faults into a cluster: adds the cluster as site "drilled" to a separate state directory. here is the directory
# of the scripts. Sets folder, muster and nodes, the servers' names.

kubeconfig='' context='' ssh=''

# read_flags NAMES FLAG VALUE...: accepts the three flags that name the cluster and those in NAMES; each sets the variable of the same name.
read_flags() {
    known=" kubeconfig context ssh $1 "
    shift
    while [ "$#" -gt 1 ] && [ "$1" != "${1#--}" ]; do
        case $known in
            *" ${1#--} "*) eval "${1#--}=\$2" ;;
            *) break ;;
        esac
        shift 2
    done
    [ "$#" = 0 ] && [ -n "$kubeconfig" ] && [ -n "$context" ] && [ -n "$ssh" ] || print_usage
}

# print_usage: prints the usage line from the script's own header comment, and exits with 64.
print_usage() {
    sed -n "s/^#  *\(${0##*/} --\)/usage: \1/p" "$0" | head -n 1 >&2
    exit 64
}

# add_site: fails, and leaves no site, unless the cluster answers and is healthy. The file "added" has the site or the reason.
add_site() {
    "$muster" site add drilled --kubeconfig "$kubeconfig" --context "$context" --ssh "$ssh" >"$folder/added" 2>&1 || return 1
    "$muster" status --site drilled >"$folder/status" 2>&1
    case $? in 0 | 2) return 0 ;; esac
    mv "$folder/status" "$folder/added"
    "$muster" site remove drilled 2>/dev/null
    return 1
}

# begin_site NAME: prepares a temporary directory and the site; NAME is the script's.
begin_site() {
    muster=${MUSTER:-$here/../../muster}
    folder=$(mktemp -d "${TMPDIR:-/tmp}/muster-$1.XXXXXX") || exit 1
    trap 'rm -rf "$folder"' EXIT
    trap 'exit 143' TERM
    trap 'exit 130' INT
    export MUSTER_STATE_HOME="$folder/state"
    # A server that an earlier test has isolated may lose its leases after the recovery. K3s then exits, and systemd starts it again.
    give_up=$(($(date +%s) + 120))
    until add_site; do
        [ "$(date +%s)" -lt "$give_up" ] || { cat "$folder/added" && exit 3; }
        sleep 2
    done
    nodes=$(sed -n 's/^ *\([^ ]*\)  *server .*/\1/p' "$folder/added")
    [ -n "$nodes" ] || { cat "$folder/added" && exit 3; }
}

# journal: prints the path of the journal of cut.yaml's run, once it exists.
journal() {
    for each in "$MUSTER_STATE_HOME"/runs/cut/2*/journal.jsonl; do
        [ -e "$each" ] && echo "$each" && return 0
    done
    return 1
}

# await_event EVENT: waits until the journal of the drill with process id $java has the event, and sets file to it; fails if the drill ends first.
await_event() {
    until file=$(journal) && grep -q '"is":"'"$1"'"' "$file"; do
        kill -0 "$java" 2>/dev/null || return 1
        sleep 0.05
    done
}
