# Included before host-server.sh and host-postgres.sh: reads the facts about a server from its process, and records them for the time while it is stopped.
record=/var/lib/muster/postgres

fail() {
    echo "$host: $*" >&2
    exit 1
}

# Prints why a program failed. The last line of its output may be about cleaning up.
failure_reason() {
    printf '%s\n' "$response" | grep -m 1 'error: ' || printf '%s\n' "$response" | tail -n 1
}

# For what the operator must correct first.
refuse() {
    echo "$host: $*" >&2
    exit 3
}

# Prints the ids of all postmasters. The working directory of a postmaster is its data directory, in which postmaster.pid contains its id.
postmasters() {
    find /proc/[0-9]*/exe -maxdepth 0 -printf '%h %l\n' 2>/dev/null | while read -r each found; do
        case ${found%' (deleted)'} in */postgres | */postmaster) ;; *) continue ;; esac
        each=${each#/proc/}
        # A process in a container has another id there.
        inner=$(sed -n 's/^NSpid:.*[[:space:]]\([0-9]*\)$/\1/p' "/proc/$each/status" 2>/dev/null) || continue
        [ "$(head -n 1 "/proc/$each/cwd/postmaster.pid" 2>/dev/null)" != "${inner:-$each}" ] || echo "$each"
    done
}

# find_server PORT: sets pid to the server on this port, and others to the ports of all others; exit 1 if there is none.
find_server() {
    pid=
    others=
    for each in $(postmasters); do
        port=$(sed -n 4p "/proc/$each/cwd/postmaster.pid")
        if [ "$port" = "$1" ]; then pid=$each; else others="$others $port"; fi
    done
    [ -n "$pid" ]
}

no_server() {
    refuse "no PostgreSQL server listens on port $1${others:+, but one does on port$others}"
}

# size_of DIRECTORY: prints the bytes of a complete copy. Files of a running server may disappear meanwhile.
size_of() {
    blocks=$(du -skL "$1" 2>/dev/null | cut -f 1) || :
    echo $((${blocks:-0} * 1024))
}

# listens_at DIRECTORY: prints an address at which this host reaches the server with this data.
listens_at() {
    listens=$(sed -n 6p "$1/postmaster.pid")
    case $listens in '' | '*' | 0.0.0.0) listens=127.0.0.1 ;; esac
    echo "$listens"
}

facts() {
    find_server "$1" || no_server "$1"
    data=$(readlink "/proc/$pid/cwd")
    free_space
    echo "free $free"
    echo "process $(sed -n '1p;3p' "/proc/$pid/cwd/postmaster.pid" | tr '\n' ' ')"
    echo "bytes $(size_of "/proc/$pid/cwd/")"
    echo "addresses $(hostname -I)"
    echo "listens $(listens_at "$data")"
    echo "identity $(cat /proc/sys/kernel/random/boot_id) $(readlink "/proc/$pid/ns/net") $pid"
}

# The data directory is missing while the data is replaced.
space() {
    if find_server "$1"; then
        data=$(readlink "/proc/$pid/cwd")
    elif [ -e "$record/complete" ]; then
        load_facts
    else
        no_server "$1"
    fi
    for each in "${data%/*}" "$data/pg_wal" "$data/pg_tblspc"/*; do
        [ ! -d "$each" ] || echo "$(($(df -Pk "$each" | awk 'NR == 2 { print $4 }') * 1024)) $each"
    done | sort -n | head -n 1
}

write() {
    printf '%s\n' "$2" | store "$1"
}

# store NAME: records what it reads. A full disk leaves the earlier record as it was.
store() {
    refusal=$(cat 2>&1 >"$record/$1.new") || fail "$record cannot be written: ${refusal##*: }"
    mv "$record/$1.new" "$record/$1"
}

# Prints the systemd service of a process, if any. Services in which people and scheduled jobs run commands do not count.
service_of() {
    found=$(sed -n -e 's#^0:.*/\([^/]*\.service\)$#\1#p' -e 's#^[0-9]*:name=systemd:.*/\([^/]*\.service\)$#\1#p' "/proc/$1/cgroup" | head -n 1)
    case $found in ssh*.service | cron*.service | user@*.service) ;; *) echo "$found" ;; esac
}

# Refuses a server that a container or another program started: that program would interfere.
require_own_service() {
    [ "$(readlink "/proc/$pid/ns/pid")" = "$(readlink /proc/self/ns/pid)" ] ||
        refuse 'PostgreSQL runs in a container, whose manager would interfere'
    [ -z "$service" ] || [ "$(systemctl show --property=MainPID --value "$service")" = "$pid" ] ||
        refuse "PostgreSQL is managed by $service, which would interfere"
}

# program_of PID: prints the name of a process's program; for an interpreter, that of its script.
program_of() {
    tr '\0' '\n' 2>/dev/null <"/proc/$1/cmdline" | awk '
        NR == 1 { sub(/[ :].*/, ""); sub(/.*\//, ""); sub(/^-/, ""); name = $0; if (name !~ /^(python|perl|ruby)/) exit; next }
        !/^-/ { sub(/.*\//, ""); name = $0; exit }
        END { print name }'
}

# programs PORT: prints the server's parent, unless that is the first process, and what else runs here. Muster decides whether one manages it.
programs() {
    if find_server "$1"; then
        parent=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
        [ "$parent" -le 1 ] || echo "parent $(program_of "$parent")"
    fi
    cat /proc/[0-9]*/comm 2>/dev/null | sort -u | sed 's/^/program /'
}

# supports_faults PORT: refuses a server into which no fault can be injected, because something else would start it again, or nothing could.
supports_faults() {
    find_server "$1" || no_server "$1"
    service=$(service_of "$pid")
    require_own_service
    [ -n "$service" ] || refuse "PostgreSQL was started by hand, not by systemd: nothing would start it again after a reboot"
    [ "$(systemctl show --property=CanStart --value "$service") $(systemctl show --property=Transient --value "$service")" = 'yes no' ] ||
        refuse "systemd cannot start $service again: it is masked, transient or refuses manual starts"
    instance=${service#postgresql@}
    instance=${instance%.service}
    ! grep -qsx '[[:space:]]*disabled[[:space:]]*' "/etc/postgresql/${instance%%-*}/${instance#*-}/start.conf" ||
        refuse "/etc/postgresql/${instance%%-*}/${instance#*-}/start.conf says disabled, so that $service cannot be started again"
    echo "$service $(size_of "/proc/$pid/cwd/")"
}

# Records the facts about the running server.
record_facts() {
    data=$(readlink "/proc/$pid/cwd")
    program=$(readlink "/proc/$pid/exe")
    program=${program%' (deleted)'}
    service=$(service_of "$pid")
    require_own_service
    ! findmnt --noheadings --mountpoint "$data" >/dev/null ||
        refuse "$data is a mount point, so it cannot be replaced; move the data to a directory in it"
    for each in psql pg_isready pg_rewind pg_basebackup; do
        [ -x "${program%/*}/$each" ] || refuse "${program%/*} has no $each"
    done
    relative=$(tr '\0' '\n' <"/proc/$pid/cmdline" |
        sed -n -e '/^-D$/{n;/^[^/]/p;}' -e 's/^-D\([^/].*\)/\1/p' -e 's/^-*\(config.file\|data.directory\)=\([^/].*\)/\2/p')
    [ -z "$relative" ] || refuse "PostgreSQL was started with the relative path $relative; start it again with an absolute one"
    mkdir -p "$record"
    # Those of an earlier drill. While a fault is active, its recovery needs them.
    [ -e "$record/fault" ] || rm -rf "$record/peers"
    write data "$data"
    write program "$program"
    write owner "$(stat -c %U "$data")"
    write service "$service"
    write host "$host"
    write address "$(listens_at "$data")"
    write port "$(sed -n 4p "$data/postmaster.pid")"
    write log "$(readlink "/proc/$pid/fd/2")"
    write wal "$([ ! -L "$data/pg_wal" ] || readlink -f "$data/pg_wal")"
    find "$data/pg_tblspc" -type l -exec readlink -f {} \; | store tablespaces
    tr '\0' '\n' <"/proc/$pid/environ" | sed -nE '/^(PGDATA|LANG|TZ|LD_LIBRARY_PATH)=/p' | store environment
    store arguments <"/proc/$pid/cmdline"
    # Without this file, the server is a primary that no step has changed. A recorded copy belongs to an earlier reconciliation.
    [ -e "$data/standby.signal" ] || rm -f "$record/kept"
    write complete yes
    load_facts
    for each in primary_slot_name primary_conninfo; do
        write "$each" "$(start_with -C "$each")"
    done
}

load_facts() {
    [ -e "$record/complete" ] || fail "nothing is known about its PostgreSQL server, which does not run: start it"
    data=$(cat "$record/data")
    program=$(cat "$record/program")
    owner=$(cat "$record/owner")
    service=$(cat "$record/service")
    log=$(cat "$record/log")
    [ -f "$log" ] || log=/dev/null
    home=$(getent passwd "$owner" | cut -d : -f 6)
    # While data is incomplete, it is not where the server looks for it, so that nothing can start it.
    half=$data.half
    own=$data.own
    new=$data.new
}

megabytes() {
    echo "$((($1 + 1048575) / 1048576)) MB"
}

has_copy() {
    [ -e "$(cat "$record/kept" 2>/dev/null)/PG_VERSION" ]
}

# Sets free to the free bytes next to the data.
free_space() {
    free=$(($(df -Pk "${data%/*}" | awk 'NR == 2 { print $4 }') * 1024))
}

# require_space BYTES: first the complete copy takes space, and later the winner's data in place of the loser's.
require_space() {
    size=$(size_of "$([ -e "$data" ] && echo "$data" || echo "$half")")
    if has_copy; then
        needed=$(($1 - size))
    else
        needed=$(($1 > size ? $1 : size))
    fi
    needed=$((needed + needed / 20))
    free_space
    [ "$needed" -le "$free" ] ||
        refuse "${data%/*} has $(megabytes "$free") free, and a copy of the data needs $(megabytes "$needed"): $(megabytes $((needed - free))) are missing"
}

check() {
    if find_server "$1"; then
        # A server that hold started has other arguments than the original one.
        [ "$(cat "$record/held" 2>/dev/null)" = "$pid" ] || record_facts
    elif [ ! -e "$record/complete" ]; then
        no_server "$1"
    fi
    load_facts
    require_space "$2"
    echo "$host: $data, $(megabytes "$free") free"
}

as_owner() {
    runuser -u "$owner" -- env HOME="$home" "$@"
}

# start_with OPTION...: runs the server's program as it was started, with more options.
start_with() {
    while IFS= read -r each; do
        export "${each?}"
    done <"$record/environment"
    { tail -z -n +2 "$record/arguments" && [ $# = 0 ] || printf '%s\0' "$@"; } | as_owner xargs -0 ${background:+setsid --fork} "$program"
}

# launch OPTION...: does so in the background, and not as a service.
launch() {
    background=yes
    start_with "$@" >>"$log" 2>&1 8>&-
    give_up=$(($(date +%s) + 10))
    until pid=$(head -n 1 "$data/postmaster.pid" 2>/dev/null) && [ -n "$pid" ]; do
        [ "$(date +%s)" -le "$give_up" ] || fail "PostgreSQL does not start: $(log_excerpt)"
        sleep 0.05
    done
}

login() {
    for each; do
        export "${each?}"
    done
}
