#!/bin/sh
# Runs one step of the recovery from etcd quorum loss on one server of a K3s cluster, as root. The caller decides the order of the steps.
# Sources for K3s's behaviour: docs.k3s.io (k3s etcd-snapshot, Cluster reset) and K3s's package pkg/etcd.
#
#   sh recover.sh VERB NODE DATA ID [WORD]
#
# DATA is K3s's data directory, ID the recovery's id. All verbs are idempotent:
#
#   survey        prints the state of this server, one fact per line; changes nothing
#   log FILE.PART prints 5 MiB of a file of etcd's write-ahead log, compressed and in base64; prints nothing behind its end. FILE 1 is the newest,
#                 and PART 0 its beginning. Changes nothing
#   keys          prints every key in this member's etcd: revision of its last change, a space, the key in base64; changes nothing
#   stop          reserves this server for the recovery and stops k3s gracefully; a drill no longer restores data that it moved away
#   stopped       exit 0 if k3s does not run
#   copy          makes a backup copy of the database and the snapshots
#   reset [FILE]  runs k3s server --cluster-reset, from a snapshot if FILE is given; waits for the log line that confirms it
#   start         starts k3s and waits until etcd serves requests
#   aside         moves the database aside; refused on the server that was reset
#   join ADDRESS  starts k3s, joins the server at that address, and waits until this member is a voter
#   clear         deletes the recovery's files except its copies; a drill's recovery also deletes the copies of earlier drills
#   drop          cancels the recovery before a reset: the server runs as before, with the data that a drill moved away restored
#   snapshot      saves a snapshot for a drill and deletes those of earlier drills
#   saved         prints the path of that snapshot; exit 1 if it is too old for a drill. Changes nothing
#
# Prints what was done or seen.
set -eu
export LC_ALL=C
verb=$1 node=$2 data=$3 id=$4 argument=${5:-}
certificates=$data/server/tls/etcd
database=$data/server/db/etcd
flag=$data/server/db/reset-flag
copy=$data/server/db/muster-recovery-$id
home=/var/lib/muster
reservation=$home/recovery
# Exists on the server that is reset: the journal cursor from before the reset.
reset_began=$home/recovery-reset
# Exists on a server that was stopped before the recovery, and not by a drill.
was_stopped=$home/recovery-stopped
settings=/run/systemd/system/k3s.service.d/muster-recovery.conf
# Where a drill's lost-disk.sh moves the data, and the files with which its k3s-server.sh keeps k3s stopped.
away=$data/server/db/muster-away
held=/run/muster-hold-k3s
taken_down=/run/muster-down-k3s
held_settings=/run/systemd/system/k3s.service.d/muster-hold.conf
snapshots=$data/server/db/snapshots
drill_snapshot=muster-drill
config=/run/muster-recovery/config.yaml

fail() {
    echo "$node: $*" >&2
    exit 1
}

main_process() {
    pid=$(systemctl show --property=MainPID --value k3s)
    [ "${pid:-0}" != 0 ] || pid=
}

uptime_seconds() {
    read -r up _ </proc/uptime
    echo "${up%.*}"
}

# etcd_request PATH BODY: prints the response of this node's member, which responds without a quorum too.
etcd_request() {
    printf '%s' "$2" | curl --silent --show-error --max-time "${limit:-3}" --cacert "$certificates/server-ca.crt" \
        --cert "$certificates/client.crt" --key "$certificates/client.key" --data-binary @- "https://127.0.0.1:2382/v3/$1" 2>/dev/null || :
}

# field NAME ANSWER: prints the value of a JSON field.
field() {
    printf '%s\n' "$2" | tr ',{}' '\n\n\n' | sed -n "s/^ *\"$1\":\"\{0,1\}\([^\"]*\)\"\{0,1\}\$/\1/p" | head -n 1
}

print_fact() {
    [ -z "$2" ] || printf '%s %s\n' "$1" "$2"
}

bytes() {
    [ ! -e "$1" ] || du -sb "$1" | { read -r size _ && echo "$size"; }
}

serves() {
    case $(etcd_request kv/range '{"key":"L211c3Rlci9zZXJ2ZWQ=","count_only":true}') in
        *'"revision"'*) return 0 ;;
        *) return 1 ;;
    esac
}

log_excerpt() {
    journalctl --unit=k3s --lines=3 --output=cat --no-pager 2>/dev/null | cut -c 1-200 | tr '\n' ' '
}

require_reserved() {
    [ "$(cat "$reservation" 2>/dev/null)" = "$id" ] || fail "is not reserved for this recovery"
}

release_hold() {
    [ -e "$held" ] || [ -e "$held_settings" ] || return 0
    rm -f "$held" "$held_settings" "$taken_down"
    rmdir "${held_settings%/*}" 2>/dev/null || :
    systemctl daemon-reload
}

# The k3s unit restarts k3s after every exit, so that an inactive unit was stopped on purpose.
stopped_by_others() {
    [ ! -e "$taken_down" ] && [ ! -e "$away" ] || return 1
    case $(systemctl is-active k3s || :) in
        inactive | failed) return 0 ;;
        *) return 1 ;;
    esac
}

newest_saved() {
    find "$snapshots" -name "$drill_snapshot-*" -type f -printf '%T@ %p\n' 2>/dev/null | sort -rn | head -n 1 | cut -d ' ' -f 2-
}

require_down() {
    main_process
    [ -z "$pid" ] || fail "k3s runs (process $pid): nothing is done while another member runs; systemctl stop k3s there"
}

drop_settings() {
    [ -e "$settings" ] || return 0
    rm -f "$settings"
    rmdir "${settings%/*}" 2>/dev/null || :
    rm -rf "${config%/*}"
    systemctl daemon-reload
}

# Prints the server's command as a unit file needs it. systemctl shows the arguments without their quotes; D-Bus returns them quoted. systemd
# expands variables in the command when the unit starts, and a percent sign must be doubled.
own_command() {
    busctl get-property org.freedesktop.systemd1 /org/freedesktop/systemd1/unit/k3s_2eservice org.freedesktop.systemd1.Service ExecStart |
        sed -n 's/^a([a-z]*) 1 "\([^"\\]\|\\.\)*" [0-9]* \(".*"\) \(true\|false\)\( [0-9]*\)*$/\2/p' | sed 's/%/%%/g'
}

# run_with SETTINGS WORD...: starts the server's own command with additional arguments: flags override its configuration file.
run_with() {
    extra=$1
    shift
    command=$(own_command)
    [ -n "$command" ] || fail "cannot read ExecStart of the k3s unit"
    for each; do
        [ "$(printf '%s\n' "$each" | wc -l)" = 1 ] || fail "k3s takes no argument of several lines: $each"
        command="$command \"$(printf '%s\n' "$each" | sed 's/[\\"]/\\&/g; s/%/%%/g; s/\$/$$/g')\""
    done
    mkdir -p "${settings%/*}"
    printf '[Service]\nType=exec\nExecStart=\nExecStart=%s\n%s' "$command" "$extra" >"$settings"
    systemctl daemon-reload
    systemctl reset-failed k3s 2>/dev/null || :
    systemctl start k3s || fail "k3s does not start: $(log_excerpt)"
}

# K3s refuses a reset if its configuration names a server to join. This makes a copy of the configuration without that line.
config_without_server() {
    rm -rf "${config%/*}"
    mkdir -p "$config.d"
    chmod 700 "${config%/*}"
    for each in /etc/rancher/k3s/config.yaml /etc/rancher/k3s/config.yaml.d/*.yaml; do
        [ -f "$each" ] || continue
        target=$config
        [ "$each" = /etc/rancher/k3s/config.yaml ] || target=$config.d/${each##*/}
        grep -v "^[\"']\{0,1\}server[\"']\{0,1\} *:" "$each" >"$target" || :
    done
    chmod -R go= "${config%/*}"
}

await_reset() {
    give_up=$(($(uptime_seconds) + 180))
    while main_process && [ -n "$pid" ]; do
        [ "$(uptime_seconds)" -lt "$give_up" ] || fail "the reset has not finished after 180 s: $(log_excerpt)"
        sleep 0.3
    done
    closing=$(journalctl --unit=k3s --after-cursor="$(cat "$reset_began")" --output=cat --no-pager |
        grep -o 'Managed etcd cluster membership has been reset.*' | tail -n 1 | cut -c 1-80 || :)
    drop_settings
    if [ -z "$closing" ]; then
        response=$(log_excerpt)
        [ -e "$flag" ] || rm -f "$reset_began"
        fail "K3s did not log that the reset succeeded: $response"
    fi
    echo "$node: \"$closing…\""
}

case $verb in
    survey)
        main_process
        print_fact unit "$(systemctl is-active k3s || :)"
        print_fact process "$pid"
        [ ! -d "$database/member/wal" ] || print_fact wal yes
        [ ! -e "$flag" ] || print_fact flag yes
        [ ! -e "$reset_began" ] || print_fact reset yes
        print_fact taken "$(cat "$reservation" 2>/dev/null || :)"
        print_fact database "$(bytes "$database")"
        print_fact snapshots "$(bytes "$data/server/db/snapshots")"
        print_fact room "$(df --output=avail -B1 "$data/server" 2>/dev/null | tail -n 1 | tr -d ' ')"
        command -v curl >/dev/null || print_fact nocurl yes
        status=$(etcd_request maintenance/status '{}')
        print_fact term "$(field raftTerm "$status")"
        print_fact index "$(field raftIndex "$status")"
        revision=$(field revision "$status")
        # Without a quorum etcd does not return its revision, but its metrics still report it.
        [ -n "$revision" ] || revision=$(curl --silent --max-time 2 http://127.0.0.1:2381/metrics 2>/dev/null |
            awk '$1 == "etcd_debugging_mvcc_current_revision" { printf "%.0f", $2 }' || :)
        print_fact revision "$revision"
        print_fact learner "$(field isLearner "$status")"
        [ -z "$status" ] || print_fact leader "$(field leader "$status")"
        voters=$(etcd_request cluster/member/list '{"linearizable":false}' | tr '{' '\n' | grep '"peerURLs"' | grep -vc '"isLearner":true' || :)
        [ "$voters" = 0 ] || print_fact voters "$voters"
        ! serves || print_fact serves yes
        ;;
    log)
        file=$(find "$database/member/wal" -name '*.wal' | sort -r | sed -n "${argument%.*}p")
        [ -z "$file" ] || [ "$(stat -c %s "$file")" -le $((${argument#*.} * (5 << 20))) ] ||
            dd if="$file" bs=5M skip="${argument#*.}" count=1 2>/dev/null | gzip -1 | base64 -w 0
        ;;
    keys)
        limit=60
        etcd_request kv/range '{"key":"AA==","range_end":"AA==","keys_only":true,"serializable":true}' | tr '{' '\n' |
            sed -n 's/.*"key":"\([^"]*\)".*"mod_revision":"\([0-9]*\)".*/\2 \1/p'
        ;;
    stop)
        mkdir -p "$home"
        other=$(cat "$reservation" 2>/dev/null || :)
        [ -z "$other" ] || [ "$other" = "$id" ] || fail "is reserved for another recovery, $other"
        if [ -z "$other" ]; then
            rm -f "$was_stopped"
            ! stopped_by_others || : >"$was_stopped"
        fi
        printf '%s\n' "$id" >"$reservation"
        sync "$reservation" "$home"
        # A suspended k3s (SIGSTOP) would not handle the stop signal.
        main_process
        [ -z "$pid" ] || kill -CONT "$pid" 2>/dev/null || :
        systemctl stop --no-block k3s
        # Without a quorum, the shutdown may hang. Killing k3s is safe then: acknowledged writes are on its disk.
        kill_at=$(($(uptime_seconds) + 20))
        give_up=$((kill_at + 60))
        while [ "$(systemctl is-active k3s || :)" != inactive ] && [ "$(systemctl is-active k3s || :)" != failed ]; do
            [ "$(uptime_seconds)" -lt "$give_up" ] || fail "k3s has not ended, though it was killed"
            main_process
            [ "$(uptime_seconds)" -lt "$kill_at" ] || [ -z "$pid" ] || kill -KILL "$pid" 2>/dev/null || :
            sleep 0.2
        done
        release_hold
        echo "$node: k3s does not run"
        ;;
    stopped)
        require_down
        ;;
    copy)
        require_reserved
        require_down
        if [ ! -d "$copy" ]; then
            needed=$(($(bytes "$database" | grep . || echo 0) + $(bytes "$snapshots" | grep . || echo 0)))
            room=$(df --output=avail -B1 "$data/server/db" | tail -n 1 | tr -d ' ')
            [ $((needed + (64 << 20))) -le "$room" ] ||
                fail "the copy takes $((needed >> 20)) MiB, and $data/server/db has $((room >> 20)) MiB free: free disk space there"
            rm -rf "$copy.part"
            mkdir -m 700 "$copy.part"
            [ ! -d "$database" ] || cp -a "$database" "$copy.part/etcd"
            [ ! -d "$snapshots" ] || cp -a "$snapshots" "$copy.part/snapshots"
            sync -f "$copy.part"
            mv "$copy.part" "$copy"
            sync "$data/server/db"
        fi
        echo "$node: $(bytes "$copy") bytes, in $copy"
        ;;
    reset)
        require_reserved
        main_process
        if [ -s "$reset_began" ] && { [ -e "$flag" ] || { [ -e "$settings" ] && [ -n "$pid" ]; }; }; then
            # This recovery's reset is running or done.
            await_reset
            exit 0
        fi
        # A step that was interrupted before it had started K3s leaves its settings.
        drop_settings
        require_down
        [ ! -e "$flag" ] || fail "was reset before ($flag): K3s refuses a second time; systemctl start k3s"
        [ -d "$copy" ] || fail "there is no copy of its data, so that it is not reset"
        [ -z "$argument" ] || [ -f "$argument" ] || fail "there is no snapshot $argument"
        journalctl --unit=k3s --lines=0 --show-cursor --no-pager | sed -n 's/^-- cursor: //p' >"$reset_began"
        sync "$reset_began" "$home"
        config_without_server
        run_with "Restart=no
Environment=K3S_CONFIG_FILE=$config
" --cluster-reset ${argument:+"--cluster-reset-restore-path=$argument"}
        await_reset
        ;;
    start)
        require_reserved
        drop_settings
        main_process
        if [ -z "$pid" ]; then
            systemctl reset-failed k3s 2>/dev/null || :
            systemctl start --no-block k3s
        fi
        give_up=$(($(uptime_seconds) + 120))
        revision=
        until status=$(etcd_request maintenance/status '{}') && [ "$(field leader "$status")" != 0 ] && [ -n "$(field leader "$status")" ] && serves; do
            [ -n "$revision" ] || revision=$(field revision "$status")
            [ "$(uptime_seconds)" -lt "$give_up" ] || fail "etcd does not serve after 120 s: $(log_excerpt)"
            sleep 0.2
        done
        [ -n "$revision" ] || revision=$(field revision "$status")
        echo "$node: etcd serves, at revision $revision"
        ;;
    aside)
        require_reserved
        require_down
        [ ! -e "$reset_began" ] || fail "is the server that was reset: its data is never moved"
        if [ -e "$away/etcd" ]; then
            # From here on the data belongs to the recovery: the drill's own recovery script finds nothing to restore.
            [ ! -e "$database" ] || fail "has new data in $database beside those that a drill moved to $away/etcd: somebody started k3s meanwhile"
            mv "$away/etcd" "$database-muster-$id"
            sync "$away" "$data/server/db"
        elif [ -e "$database" ] && [ ! -e "$database-muster-$id" ]; then
            mv "$database" "$database-muster-$id"
            rm -f "$flag"
            sync "$data/server/db"
        fi
        if [ -e "$database-muster-$id" ]; then
            echo "$node: its database was moved to $database-muster-$id"
        else
            echo "$node: has no database"
        fi
        ;;
    join)
        require_reserved
        [ ! -e "$reset_began" ] || fail "is the server that was reset: it cannot join another server"
        main_process
        [ -n "$pid" ] || run_with '' --server "https://$argument:6443"
        # K3s removes a learner that makes no progress for five minutes (k3s-io/k3s, pkg/etcd).
        give_up=$(($(uptime_seconds) + 280))
        until status=$(etcd_request maintenance/status '{}') && [ -n "$(field leader "$status")" ] && [ "$(field leader "$status")" != 0 ] &&
            [ "$(field isLearner "$status")" != true ]; do
            main_process
                [ "$(uptime_seconds)" -lt "$give_up" ] || fail "no voter after 280 s: $(log_excerpt)"
            sleep 0.3
        done
        # The running process already knows which server to join. From its next start on it has data and does not need the setting.
        drop_settings
        echo "$node: is a voter, in term $(field raftTerm "$status")"
        ;;
    clear)
        [ "$(cat "$reservation" 2>/dev/null)" = "$id" ] || exit 0
        drop_settings
        rm -f "$reset_began" "$reservation" "$was_stopped"
        for each in "$data"/server/db/muster-recovery-drill-* "$database"-muster-drill-*; do
            case $id:$each in
                drill-*:*"-$id") ;;
                drill-*) rm -rf "$each" ;;
            esac
        done
        echo "$node: cleaned up; the backup copies are kept"
        ;;
    drop)
        [ "$(cat "$reservation" 2>/dev/null)" = "$id" ] || exit 0
        [ ! -e "$reset_began" ] || fail "was reset: the recovery cannot be cancelled"
        main_process
        if [ -z "$pid" ] && [ -e "$away/etcd" ] && [ ! -e "$database" ]; then
            mv "$away/etcd" "$database"
            rmdir "$away"
            sync "$data/server/db"
        fi
        if [ -e "$was_stopped" ]; then
            echo "$node: stays stopped, as it was"
        else
            systemctl reset-failed k3s 2>/dev/null || :
            systemctl start --no-block k3s
            echo "$node: started again with its former data"
        fi
        # Releases the server last, so that this step can be repeated.
        rm -f "$reservation" "$was_stopped"
        sync "$home"
        ;;
    snapshot)
        find "$snapshots" -name "$drill_snapshot-*" -type f -delete 2>/dev/null || :
        response=$(k3s etcd-snapshot save --name "$drill_snapshot" 2>&1) || fail "cannot save a snapshot: $(printf '%s\n' "$response" | tail -n 1 | cut -c 1-200)"
        file=$(newest_saved)
        [ -n "$file" ] || fail "a snapshot was saved, and none is in $snapshots"
        echo "$node: saved $file, $(bytes "$file") bytes"
        ;;
    saved)
        file=$(newest_saved)
        [ -n "$file" ] || fail "no drill has saved a snapshot in $snapshots"
        age=$(($(date +%s) - $(stat -c %Y "$file")))
        [ "$age" -lt 900 ] || fail "the snapshot $file is $((age / 60)) min old: a drill restores only snapshots of the last 15 min"
        echo "$file"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
