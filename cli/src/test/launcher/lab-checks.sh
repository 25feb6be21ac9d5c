# Sourced by tests.sh: tests how the launcher enters a lab. The fake lab consists of two sleeping processes
# in namespaces like those of a real lab.

enter="$MUSTER_STATE_HOME/lab/enter"
mkdir -p "$MUSTER_STATE_HOME/lab"

# write_enter INIT CLIENT USERNS: writes the file that a running lab has.
write_enter() {
    start_of "$1"
    printf 'INIT_PID=%s\nINIT_START=%s\nCLIENT_PID=%s\nUSERNS=%s\n' "$1" "$start" "$2" "$3" >"$enter"
}

other_net() { [ -e "/proc/$1/ns/net" ] && ! [ "/proc/$1/ns/net" -ef "$2" ]; }

# A process name with parentheses and spaces, because a name may contain any character.
cp "$(command -v sleep)" "$scratch/a) 1 (b"
# lab_checks USERNS: checks the lab whose processes are init and client.
lab_checks() {
    write_enter "$init" "$client" "$1"
    inside="net=$(readlink "/proc/$client/ns/net")"
    run "$tree/muster" status
    check "status enters the live lab as its root, in the same folder (user namespace: $1)" all 'ended 0' silent \
        'java_saw "$inside"' 'java_saw "uid=0"' 'java_saw "folder=$scratch"' 'java_saw "inside=$init"'
    ACT='exit 4' run sh "$tree/cli/launcher/helper.sh" enter "$JAVA_HOME/bin/java" 'a  b'
    check "Java's command runs again inside, and its exit code comes out (user namespace: $1)" all 'ended 4' silent \
        'java_saw "arg=a  b"' 'java_saw "$inside"' 'java_saw "uid=0"' 'java_saw "inside=$init"'
    for word in drills heal 'lab status' 'status --site home' 'run --help'; do
        # shellcheck disable=SC2086 # the words are to be split
        run env MUSTER_INSIDE_LAB=1 "$tree/muster" $word
        check "$word starts outside the lab (user namespace: $1)" all 'ended 0' '! java_saw "$inside"' 'java_saw "inside="'
    done
    join='--preserve-credentials'
    [ "$1" = 1 ] && join="$join --user=/proc/$init/ns/user"
    # shellcheck disable=SC2086 # the words are to be split
    run nsenter $join --net="/proc/$client/ns/net" "$tree/muster" status
    check "a shell inside the client's namespace starts it, too (user namespace: $1)" all 'ended 0' 'java_saw "$inside"'
    # shellcheck disable=SC2086 # the words are to be split
    run nsenter $join --net="/proc/$init/ns/net" "$tree/muster" status
    check "a shell elsewhere in the lab starts it, too (user namespace: $1)" all 'ended 0' 'java_saw "$inside"'

    printf 'INIT_PID=%s\nINIT_START=1\nCLIENT_PID=%s\nUSERNS=%s\n' "$init" "$client" "$1" >"$enter"
    run "$tree/muster" status
    check "another process under the lab's number is no lab (user namespace: $1)" all 'ended 0' 'java_saw "inside="'
    write_enter "$init" "$client" "$1"
    sed -i "s|^CLIENT_PID.*|CLIENT_PID=\$(touch '$scratch/ran')|" "$enter"
    run "$tree/muster" status
    check "the lab's file is read, never executed (user namespace: $1)" all 'java_saw "inside="' '! [ -e "$scratch/ran" ]'
    rm -f "$enter"
}

# holds_namespaces PID: exit 0 if the process has executed the program that keeps its namespaces alive. Before that, its user ids may not be mapped yet.
holds_namespaces() {
    [ "$(cat "/proc/$1/comm" 2>/dev/null)" = 'a) 1 (b' ]
}

if [ "$(id -u)" = 0 ]; then
    unshare --net "$scratch/a) 1 (b" 300 &
    init=$!
    unshare --net "$scratch/a) 1 (b" 300 &
    client=$!
    within 60 other_net "$client" /proc/self/ns/net
    within 60 other_net "$init" /proc/self/ns/net
    within 60 holds_namespaces "$client"
    lab_checks 0
    write_enter "$init" "$client" 0
    chown 65534 "$enter"
    run "$tree/muster" status
    check "a lab of another user is not entered" all 'ended 0' 'java_saw "inside="'
    rm -f "$enter"
    kill "$init" "$client"
fi
if unshare --user --map-root-user --net true 2>/dev/null; then
    unshare --user --map-root-user --net "$scratch/a) 1 (b" 300 &
    init=$!
    within 60 holds_namespaces "$init"
    nsenter --user="/proc/$init/ns/user" --preserve-credentials unshare --net "$scratch/a) 1 (b" 300 &
    client=$!
    within 60 holds_namespaces "$client"
    lab_checks 1
    kill "$init" "$client"
else
    untestable "the lab of an ordinary user" "user namespaces are not allowed here"
fi

umask 022
for word in run status reconcile drills 'lab up'; do
    # shellcheck disable=SC2086 # the words are to be split
    run "$tree/muster" $word
    check "$word makes files for their owner alone" java_saw umask=0077
done

run sh "$tree/cli/launcher/helper.sh" enter "$JAVA_HOME/bin/java"
check "a lab that cannot be entered is reported, exit 3" all 'ended 3' java_not_started 'on_stderr "next: muster lab status"'
for code_wanted in 0 1 2 3 64 70; do
    ACT="exit $code_wanted" run "$tree/muster" observe
    check "without a lab, exit code $code_wanted is passed on" ended "$code_wanted"
done
run sh -c 'echo hello | ACT="read -r line; [ \"\$line\" = hello ] && exit 1" "$1" run' - "$tree/muster"
check "without a lab, Java has the caller's input" ended 1
