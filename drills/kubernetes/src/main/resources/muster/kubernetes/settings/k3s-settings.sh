#!/bin/sh
# Prints the sources of a K3s server's settings, and its state. Runs on that server as root, and changes nothing.
#
#   sh k3s-settings.sh sources PATH...    the files of the unit k3s, its environment files, K3s's default configuration, and each PATH
#   sh k3s-settings.sh state DATA TOKEN   facts about the server with the data directory DATA and the token file TOKEN
#
# sources prints paths and contents in base64. The contents may include the cluster's token.
export LC_ALL=C
verb=$1
shift

say() {
    [ -z "$2" ] || printf '%s %s\n' "$1" "$2"
}

property() {
    systemctl show "--property=$1" --value k3s
}

encoded() {
    printf %s "$1" | base64 | tr -d '\n'
}

# print_file KIND PATH: of a file that is too large, prints one byte more than the reader accepts.
print_file() {
    [ ! -f "$2" ] || printf '%s %s %s\n' "$1" "$(encoded "$2")" "$(head -c 262145 "$2" | base64 | tr -d '\n')"
}

print_with_drop_ins() {
    say asked "$(encoded "$1")"
    print_file file "$1"
    for each in "$1".d/* "$1".d/.[!.]*; do
        case $each in *.[Yy][Aa][Mm][Ll] | *.[Yy][Mm][Ll]) print_file file "$each" ;; esac
    done
}

# Prints the database file that the server has open. With --log, a child of the unit's main process has it.
open_database() {
    main=$(property MainPID)
    [ "${main:-0}" != 0 ] || return 0
    children=$(cat "/proc/$main"/task/*/children 2>/dev/null)
    for process in $main $children; do
        find "/proc/$process/fd" \( -lname '*/etcd/member/snap/db' -o -lname '*/db/state.db' \) -printf '%l\n' 2>/dev/null
    done | sort | head -n 1
}

same_file() {
    [ -e "$2" ] && [ "$(stat -L -c %d:%i "$1" 2>/dev/null)" = "$(stat -L -c %d:%i "$2")" ]
}

# print_certificates DATA: the first certificate of each file that K3s keeps in use. Upgrades leave others behind, which nothing renews.
print_certificates() {
    for name in client-ca server-ca request-header-ca client-admin client-auth-proxy client-controller client-kube-apiserver \
        client-scheduler client-supervisor serving-kube-apiserver etcd/server-ca etcd/peer-ca etcd/client etcd/server-client \
        etcd/peer-server-client; do
        print_certificate "$1" "server/tls/$name.crt"
    done
    for name in client-kubelet serving-kubelet client-k3s-controller; do print_certificate "$1" "agent/$name.crt"; done
}

print_certificate() {
    [ -f "$1/$2" ] && [ -r "$1/$2" ] || return 0
    text='' inside=''
    while read -r line; do
        case $line in
            -----BEGIN\ CERTIFICATE-----*) inside=yes ;;
            -----END*) [ -z "$inside" ] || break ;;
            *) [ -z "$inside" ] || text=$text$line ;;
        esac
    done <"$1/$2"
    say "certificate:$2" "$text"
}

case $verb in
    sources)
        if command -v systemctl >/dev/null; then
            say systemd yes
            print_file unit "$(property FragmentPath)"
            # systemd lists only the drop-ins that it has loaded. Newer ones count from the next reload, which every fault causes.
            for path in $(property DropInPaths) /etc/systemd/system/k3s.service.d/*.conf; do print_file drop-in "$path"; done
            property EnvironmentFiles | sed 's/ (ignore_errors=[a-z]*)$//' | while IFS= read -r path; do
                [ -z "$path" ] || print_with_drop_ins "$path"
            done
        fi
        for path in /etc/rancher/k3s/config.yaml "$@"; do print_with_drop_ins "$path"; done
        say host "$(uname -n)"
        ;;
    state)
        database=$1/server/db
        say unit "$(systemctl is-active k3s 2>/dev/null)"
        say restarts "$(property NRestarts 2>/dev/null)"
        open=$(open_database 2>/dev/null)
        if [ -n "$open" ] && ! same_file "$open" "$database/etcd/member/snap/db" && ! same_file "$open" "$database/state.db"; then
            say elsewhere "$open"
            case $open in */server/db/*) database=${open%/server/db/*}/server/db ;; esac
        fi
        say member "$(cat "$database/etcd/name" 2>/dev/null)"
        [ ! -d "$database/etcd/member/wal" ] || say wal yes
        [ ! -f "$database/state.db" ] || say sqlite yes
        ! mountpoint -q "$database/etcd" 2>/dev/null || say mounted yes
        [ -s "$2" ] || say no-token-file yes
        [ -w /etc/systemd/system ] || say read-only-units yes
        for program in curl gzip base64 find journalctl ip; do
            command -v "$program" >/dev/null || printf 'lacks %s\n' "$program"
        done
        say blocks "$(stat -f -c '%a %b %S' "$database/etcd" 2>/dev/null)"
        print_certificates "${database%/server/db}" | tr -d '\r'
        say end yes
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
