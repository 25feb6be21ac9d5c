# Sourced by verify: tests a lab with one K3s server from start to removal. It runs a K3s-compatible program
# built from the local practice cluster, or the real k3s program that MUSTER_TEST_K3S names.

lab_k3s_state=

stage_lab_k3s() {
    lab_k3s_program=${MUSTER_TEST_K3S:-"$scratch/k3s"}
    if [ -z "${MUSTER_TEST_K3S:-}" ]; then
        find_practice_cluster || return 0
        # The program is made from files that the practice cluster creates when it starts for the first time.
        if ! [ -d "$practice_state/base/usr/lib/cni" ]; then
            enter_cluster || return 0
            leave_cluster
        fi
        sh "$scripts/practice-k3s.sh" "$practice_state" "$lab_k3s_program" ||
            no_cluster "MUSTER_TEST_K3S names no k3s program, and none can be made from the practice cluster" || return 0
    fi
    is_root || no_cluster "a lab of K3s servers needs root" || return 0
    require verify "$installing" systemd-nspawn debootstrap || no_cluster "a lab of K3s servers lacks packages" || return 0
    test_lab_k3s "$scratch"
}

# lab_k3s WORDS...: runs muster with a separate state directory.
lab_k3s() { MUSTER_ALLOW_UNSTEADY=1 MUSTER_STATE_HOME="$lab_k3s_state" "$home/muster" "$@" </dev/null; }

lab_k3s_up() { lab_k3s lab up --k3s 1 --k3s-program "$lab_k3s_program"; }

test_lab_k3s() {
    lab_k3s_state="$1/lab of k3s"
    lab_k3s_log="$home/cli/target/verify-lab-k3s.log"
    {
        count "an up of a K3s lab that is killed leaves no machine, and the next down clears it" lab_k3s_killed
        count "a K3s lab of one server comes up" lab_k3s_up
        count "it is a site, healthy, with one voter" lab_k3s_healthy
        count "other users of this machine read none of its files" lab_k3s_closed
        count "a second up finds it" lab_k3s_found
        count "no other lab comes up beside it" lab_k3s_refuses_another
        count "a drill is refused without a snapshot, and the printed command saves one" lab_k3s_snapshot
        count "a drill on it holds" lab_k3s_drill
        count "its down leaves no process, group of processes, link, mount, site or folder" lab_k3s_leaves_nothing
    } >"$lab_k3s_log"
    lab_k3s_state=
}

# The lab's cgroups have the name of its network link.
link_of_lab_k3s() { cat "$lab_k3s_state/lab-k3s/link" 2>/dev/null; }

lab_k3s_killed() {
    MUSTER_STATE_HOME="$lab_k3s_state" "$home/muster" lab up --k3s 1 --k3s-program "$lab_k3s_program" </dev/null &
    up=$!
    seconds=180
    until link=$(link_of_lab_k3s) && [ -e "/sys/class/net/$link" ]; do
        kill -0 "$up" || return 1
        [ "$seconds" -gt 0 ] || return 1
        seconds=$((seconds - 1))
        sleep 1
    done
    kill -KILL "$up"
    wait "$up"
    seconds=10
    while [ -e "/sys/class/net/$link" ]; do
        [ "$seconds" -gt 0 ] || return 1
        seconds=$((seconds - 1))
        sleep 1
    done
    lab_k3s lab down && nothing_left "$link"
}

lab_k3s_healthy() {
    lab_k3s status --site lab-k3s >"$lab_k3s_state/status" || return 1
    cat "$lab_k3s_state/status"
    grep -q ' 1 voter .* healthy' "$lab_k3s_state/status"
}

lab_k3s_closed() {
    for each in "$lab_k3s_state/lab-k3s" /var/cache/muster; do
        setpriv --reuid=64999 --regid=64999 --clear-groups ls "$each" && return 1
    done
    return 0
}

lab_k3s_found() { lab_k3s_up 2>"$lab_k3s_state/found" && grep -q 'is already up' "$lab_k3s_state/found"; }

lab_k3s_snapshot() {
    lab_k3s run etcd-leader-kill --site lab-k3s --confirm lab-k3s 2>"$lab_k3s_state/refused"
    [ $? = 3 ] || return 1
    cat "$lab_k3s_state/refused"
    save=$(sed -n 's/^.*next: on n1, as root: //p' "$lab_k3s_state/refused")
    [ -n "$save" ] && ssh -n -F "$lab_k3s_state/lab-k3s/ssh_config" n1 "$save"
}

# On a busy machine, pauses of Muster itself can make a check undecided: then the drill gets a second try.
lab_k3s_drill() {
    lab_k3s run etcd-leader-kill --site lab-k3s --confirm lab-k3s && return 0
    [ $? = 2 ] || return 1
    echo "repeated: etcd-leader-kill in the K3s lab, whose first run was undecided" >>"$scratch/repeated"
    lab_k3s run etcd-leader-kill --site lab-k3s --confirm lab-k3s
}

lab_k3s_refuses_another() {
    lab_k3s lab up 2>"$lab_k3s_state/refused"
    [ $? = 3 ] && grep -q 'a lab with 1 K3s server is already up' "$lab_k3s_state/refused"
}

lab_k3s_leaves_nothing() {
    link=$(link_of_lab_k3s) || return 1
    lab_k3s lab down || return 1
    [ -z "$(ls -A "$lab_k3s_state/sites")" ] && nothing_left "$link"
}

# nothing_left LINK: exit 0 if nothing of the lab is left. Waits for shared SSH connections, which close a moment after their server has stopped.
nothing_left() {
    [ ! -e "/sys/class/net/$1" ] && [ ! -e "$lab_k3s_state/lab-k3s" ] || return 1
    find /sys/fs/cgroup -maxdepth 2 -name "$1" 2>/dev/null | grep -q . && return 1
    grep -qF "lab\\040of\\040k3s" /proc/[0-9]*/mountinfo 2>/dev/null && return 1
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        # The brackets keep grep from matching its own arguments.
        grep -q 'lab[ ]of k3s/' /proc/[0-9]*/cmdline 2>/dev/null || return 0
        sleep 1
    done
    return 1
}

# leave_lab_k3s: takes the lab down if verify ends early.
leave_lab_k3s() {
    [ -z "$lab_k3s_state" ] || lab_k3s lab down >/dev/null 2>&1
}
