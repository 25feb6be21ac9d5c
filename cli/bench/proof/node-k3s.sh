# Sourced by cluster.sh: checks the servers of a K3s cluster without Muster. ssh is the SSH configuration file, nodes are the servers' names.

on_node() {
    there=$1
    shift
    ssh -F "$ssh" -o BatchMode=yes -o ConnectTimeout=3 "$there" "$@" </dev/null
}

# health_problems: prints every problem on the nodes. There is none if k3s runs, is not suspended and may restart; its etcd reports that it is healthy, which
# takes a quorum; no packet filter of Muster's is left; and no automatic recovery is pending.
health_problems() {
    for each in $nodes; do
        on_node "$each" '
            pid=$(systemctl show --property=MainPID --value k3s)
            case $(sed "s/^.*) //; s/ .*//" "/proc/${pid:-0}/stat" 2>/dev/null) in
                [SRD]) ;;
                "") echo "k3s does not run" ;;
                *) echo "k3s is stopped" ;;
            esac
            [ ! -e /run/systemd/system/k3s.service.d/muster-hold.conf ] && [ ! -e /run/muster-hold-k3s ] && [ ! -e /run/muster-down-k3s ] || echo "k3s is held down"
            nft list tables | sed -n "s/^table .*\(muster_.*\)/there is a filter \1/p"
            for armed_fault in /var/lib/muster/guard/harms/*; do
                [ -e "$armed_fault/armed" ] && [ -e "$armed_fault/unhealed" ] && echo "open: $(cat "$armed_fault/what" 2>/dev/null || echo "${armed_fault##*/}")"
            done
            response=$(timeout 4 bash -c "exec 3<>/dev/tcp/127.0.0.1/2381; printf \"GET /health HTTP/1.0\r\n\r\n\" >&3; cat <&3" 2>/dev/null | tail -n 1)
            case $response in *\"true\"*) ;; *) echo "etcd says ${response:-nothing}" ;; esac
        ' 2>"$folder/ssh.err" | sed "s/^/$each: /" || :
        [ ! -s "$folder/ssh.err" ] || sed "s/^/$each: ssh: /" "$folder/ssh.err"
    done
}

# open_on_nodes: prints the faults on the nodes that have not recovered, and the systemd units for recoveries of cut.yaml's runs. An earlier drill
# that nobody cleaned up after leaves its own units, even if its fault has recovered.
open_on_nodes() {
    for each in $nodes; do
        on_node "$each" 'for armed_fault in /var/lib/muster/guard/harms/*; do [ -e "$armed_fault/armed" ] && [ -e "$armed_fault/unhealed" ] && cat "$armed_fault/what"; done; systemctl list-unit-files --no-legend "muster-heal-cut_*"' 2>/dev/null
    done
}

# open_in_ledger: prints the run and number of each fault in the ledger that is not recorded as recovered.
open_in_ledger() {
    sed -n 's/"format":[0-9]*,//; s/^{"is":"\(intent\|struck\)","run":"\([^"]*\)","injection":\([0-9]*\).*"crc":"[0-9a-f]\{8\}"}$/\1 \2 \3/p' \
        "$MUSTER_STATE_HOME/ledger.jsonl" 2>/dev/null | awk '
        $1 == "struck" { delete open[$2 " " $3]; next }
        { open[$2 " " $3] = 1 }
        END { for (key in open) print key }'
}

uptime_seconds() {
    cut -d . -f 1 /proc/uptime
}

# healthy_within SECONDS: waits until there is no problem; otherwise fails and sets wrong to the remaining ones.
healthy_within() {
    until_uptime=$(($(uptime_seconds) + $1))
    while :; do
        wrong=$(health_problems)
        [ -n "$wrong" ] || return 0
        [ "$(uptime_seconds)" -lt "$until_uptime" ] || break
        sleep 1
    done
    wrong=$(echo "$wrong" | tr '\n' ';')
    return 1
}
