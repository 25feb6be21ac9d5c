# Sourced by jdk-checks.sh if a machine without a JDK can be simulated: tests the download of a JDK from a fake of Adoptium's API.

mirror="$scratch/mirror" cache="$scratch/new home/.cache/muster"
mkdir -p "$mirror" "$scratch/new home" "$scratch/tools"
cp "$here/jdk-server.sh" "$here/jdk-latest.json" "$mirror"
make_jdk "$scratch/packed/jdk-25.0.9+1" 25.0.9
tar -czf "$mirror/jdk.tar.gz" -C "$scratch/packed" jdk-25.0.9+1
(cd "$mirror" && exec socat -d -d TCP-LISTEN:0,bind=127.0.0.1,fork EXEC:'sh jdk-server.sh' 2>"$scratch/socat") &
server=$!
within 60 grep -qs 'listening on' "$scratch/socat"
port=$(sed -n 's/.*listening on .*127\.0\.0\.1:\([0-9]*\)$/\1/p' "$scratch/socat")
for folder in /bin /usr/bin; do ln -sf "$folder"/* "$scratch/tools/" 2>/dev/null; done

# without_jdk COMMAND...: runs the command as on a machine without a JDK that has only the programs in $scratch/tools.
without_jdk() {
    : >"$mirror/requests"
    # shellcheck disable=SC2086 # the words are to be split
    run $hide sh "$scratch/no-jdk.sh" env -u JAVA_HOME -u XDG_CACHE_HOME HOME="$scratch/new home" PATH="$scratch/tools" \
        MUSTER_JDK_MIRROR="http://127.0.0.1:$port" "$@"
}
# nothing_usable: exit 0 if a failed download left nothing that a later start could take for a JDK.
nothing_usable() {
    [ "$(ls "$cache")" = jdk.lock ] && java_not_started
}

without_jdk "$tree/muster" drills
check "without a terminal, nothing is downloaded unless --install allows it" all 'ended 3' 'on_stderr "--install"' '! [ -s "$mirror/requests" ]'
without_jdk "$tree/muster" --no-install drills
check "--no-install forbids it" all 'ended 3' '! [ -s "$mirror/requests" ]'

for client in curl wget; do
    [ "$client" = curl ] || rm -f "$scratch/tools/curl"
    if ! [ -e "$scratch/tools/$client" ]; then
        untestable "downloading a JDK with $client" "it is not installed"
        continue
    fi
    : >"$mirror/cut"
    without_jdk "$tree/muster" --install drills
    check "$client: a download that is cut leaves nothing" all 'ended 3' 'on_stderr "could not download"' 'on_stderr next:' nothing_usable
    rm "$mirror/cut"
    printf '%064d\n' 0 >"$mirror/sum"
    without_jdk "$tree/muster" --install drills
    check "$client: a JDK with a wrong checksum is not unpacked" all 'ended 3' 'on_stderr "wrong checksum"' 'on_stderr next:' '! on_stderr unpacking' nothing_usable
    rm "$mirror/sum"
    without_jdk env MUSTER_JDK_MIRROR=http://127.0.0.1:1 "$tree/muster" --install drills
    check "$client: without a network, it says so" all 'ended 3' 'on_stderr "could not download a JDK 25 from http://127.0.0.1:1$"' 'on_stderr next:' nothing_usable
    without_jdk "$tree/muster" --install drills
    check "$client: a JDK is downloaded and used" all 'ended 0' 'java_saw "home=$cache/jdk-25.0.9+1"' 'same "$(ls "$cache" | wc -l)" 2'
    without_jdk "$tree/muster" drills
    check "$client: the next start uses it, quietly" all 'ended 0' silent 'java_saw "home=$cache/jdk-25.0.9+1"' '! [ -s "$mirror/requests" ]'
    rm -rf "$cache"
done

printf '#!/bin/sh\necho aarch64\n' >"$scratch/uname"
chmod +x "$scratch/uname"
ln -sf "$scratch/uname" "$scratch/tools/uname"
[ -e "$scratch/tools/wget" ] || ln -s /usr/bin/curl "$scratch/tools/curl"
mkfifo "$scratch/keys"
# asked ANSWER: runs the launcher on a terminal and types the answer at its prompt.
asked() {
    : >"$scratch/typed"
    (within 60 grep -q 'y/N' "$scratch/typed" && echo "$1" && sleep 1) >"$scratch/keys" &
    without_jdk script -qfec "'$tree/muster' drills" "$scratch/typed" <"$scratch/keys"
}
asked n
check "on a terminal it asks first, and takes no for an answer" all 'ended 3' 'printed "next: $tree/muster"' '! [ -s "$mirror/requests" ]'
asked y
check "after a yes it downloads the JDK for the machine's processor" all 'ended 0' 'java_saw "home=$cache/jdk-25.0.9+1"' \
    'grep -q "architecture=aarch64" "$mirror/requests"' 'grep -q "/linux/aarch64/jdk/" "$mirror/requests"'
rm -rf "$cache"

rm -f "$scratch/tools/curl" "$scratch/tools/wget" "$scratch/tools/apt-get"
without_jdk "$tree/muster" --install drills
check "with neither curl nor wget it says which package to install" all 'ended 3' one_line 'on_stderr "ca-certificates curl"'
kill "$server"
