# Sourced by jdk.sh on a machine without a JDK 25. Downloads Eclipse Temurin from Adoptium's API or a mirror.

jdk_server=${MUSTER_JDK_MIRROR:-https://api.adoptium.net}
jdk_server=${jdk_server%/}
jdk_folder="${XDG_CACHE_HOME:-${HOME:-}/.cache}/muster"

# offer_jdk WHO yes|no|ask PROGRAM: downloads a JDK if allowed; otherwise prints why not, and fails.
offer_jdk() {
    who=$1
    may_download "$2" || { report_no_jdk "$who" && return 1; }
    case $(uname -m) in
        x86_64) jdk_arch=x64 ;;
        aarch64 | arm64) jdk_arch=aarch64 ;;
        *)
            echo "$who: cannot download a JDK 25 for $(uname -m): unpack one and set JAVA_HOME to its folder" >&2
            return 1
            ;;
    esac
    if ! command -v curl >/dev/null && ! command -v wget >/dev/null; then
        . "$home/cli/launcher/packages.sh"
        require "$who" "$2" curl || return 1
    fi
    download_jdk "$3"
}

# may_download yes|no|ask: exit 0 if a download is allowed. ask prompts on a terminal; without a terminal, --install is required.
may_download() {
    [ "$1" != yes ] || return 0
    [ "$1" = ask ] && [ -t 0 ] && [ -t 2 ] || return 1
    echo "$who: no JDK 25 found; ${jdk_server#*://} has Eclipse Temurin 25" >&2
    printf '        Download it (about 200 MB) to %s? [y/N] ' "$jdk_folder" >&2
    read -r answer
    case $answer in [yY] | [yY][eE][sS]) return 0 ;; esac
    return 1
}

# download_jdk PROGRAM: runs one download at a time. Renames the JDK once it is complete, so that an interrupted download is never used.
download_jdk() (
    new="$jdk_folder/new-jdk"
    mkdir -p "$jdk_folder" 2>/dev/null && [ -w "$jdk_folder" ] || fail_download "you may not write to $jdk_folder"
    exec 9>"$jdk_folder/jdk.lock"
    flock -n 9 || {
        echo "$who: waiting for another download to $jdk_folder" >&2
        flock 9
    }
    ! find_jdk "$1" || exit 0
    trap 'rm -rf "$new"' EXIT
    trap 'exit 130' INT
    trap 'exit 143' TERM
    trap 'exit 129' HUP
    rm -rf "$new" && mkdir "$new" || exit 1
    get "/v3/assets/latest/25/hotspot?architecture=$jdk_arch&image_type=jdk&os=linux&vendor=eclipse" "$new/latest.json"
    release=$(answered 's/.*"release_name":"\(jdk-[0-9.+]*\)".*/\1/p')
    checksum=$(answered 's/.*"package":{[^}]*"checksum":"\([0-9a-fA-F]*\)".*/\1/p')
    size=$(answered 's/.*"package":{[^}]*"size":\([0-9]*\)[0-9]\{6\}[,}].*/\1/p')
    [ -n "$release" ] && [ "${#checksum}" = 64 ] || fail_download "$jdk_server names no JDK 25 for $jdk_arch"
    echo "$who: downloading Eclipse Temurin $release${size:+ ($size MB)}" >&2
    get "/v3/binary/version/$(echo "$release" | sed 's/+/%2B/')/linux/$jdk_arch/jdk/hotspot/normal/eclipse" "$new/jdk.tar.gz" bar
    echo "$checksum  $new/jdk.tar.gz" | sha256sum -c --status 2>/dev/null ||
        fail_download "the JDK from $jdk_server has a wrong checksum and was deleted"
    echo "$who: unpacking it to $jdk_folder/$release" >&2
    mkdir "$new/jdk" && tar -xzf "$new/jdk.tar.gz" -C "$new/jdk" --strip-components=1 --no-same-owner ||
        fail_download "could not unpack the JDK to $jdk_folder"
    jdk_version "$new/jdk" && [ "$jdk_major" -ge 25 ] && [ -x "$new/jdk/bin/$1" ] ||
        fail_download "the archive from $jdk_server holds no JDK 25"
    # Syncs before the rename, so that a power failure cannot leave a complete name with empty files.
    sync -f "$new/jdk"
    rm -rf "${jdk_folder:?}/$release" && mv -T "$new/jdk" "$jdk_folder/$release"
)

# answered SCRIPT: applies a sed script to the API's response and prints the result.
answered() {
    tr -d ' \t\r\n' <"$new/latest.json" | sed -n "$1"
}

# get PATH FILE [bar]: downloads a file; exits if that fails. Shows a progress bar if requested and on a terminal.
get() {
    bar=''
    [ -z "${3:-}" ] || ! [ -t 2 ] || bar=yes
    failure=0
    if command -v curl >/dev/null; then
        quiet='--silent --show-error'
        [ -z "$bar" ] || quiet=--progress-bar
        # shellcheck disable=SC2086 # it may be two words
        curl --fail --location $quiet --connect-timeout 20 --speed-limit 1000 --speed-time 30 --output "$2" "$jdk_server$1" || failure=$?
    else
        wget --quiet ${bar:+--show-progress} --tries=3 --timeout=30 --output-document="$2" "$jdk_server$1" || failure=$?
        # wget exits with 5 if it cannot verify the certificate. curl has two codes for that, 60 and 77.
        [ "$failure" != 5 ] || failure=60
    fi
    case $failure in
        0) ;;
        60 | 77) fail_download "cannot verify the certificate of $jdk_server" 'sudo apt-get install ca-certificates' ;;
        *) fail_download "could not download a JDK 25 from $jdk_server" ;;
    esac
}

# fail_download WHAT [NEXT]: prints the error and the next step, and exits.
fail_download() {
    echo "$who: $1" >&2
    echo "        next: ${2:-try again, or unpack a JDK 25 and set JAVA_HOME to its folder}" >&2
    exit 1
}
