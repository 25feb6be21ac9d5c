#!/bin/sh
# Runs one step of the recovery from etcd quorum loss on one server of a K3s cluster, as root. The caller decides the order of the steps.
# Sources for K3s's behaviour: docs.k3s.io (k3s etcd-snapshot, Cluster reset) and K3s's package pkg/etcd.
#
#   sh recover.sh VERB NODE DATA ID [WORD]
#
# DATA is K3s's data directory, ID the recovery's id. The functions of recover-launch.sh precede this text. All verbs are idempotent:
#
#   survey        prints the state of this server, one fact per line; changes nothing
#   log FILE.PART prints 5 MiB of a file of etcd's write-ahead log, compressed and in base64; prints nothing behind its end. FILE 1 is the newest,
#                 and PART 0 its beginning. Changes nothing
#   keys          prints every key in this member's etcd: revision of its last change, a space, the key in base64; changes nothing
#   stop          reserves this server for the recovery and stops k3s gracefully; a drill no longer restores data that it moved away
#   stopped       exit 0 if k3s does not run
#   copy          makes a backup copy of the database and the snapshots
#   stage TEXT... writes the settings with which the next reset, aside or join starts k3s: a script, the configuration, its drop-ins
#   reset [FILE]  runs the staged reset, for which it unpacks the snapshot FILE if that is a .zip; if the reset fails, restores the copy
#   start         starts k3s and waits until etcd serves requests; fails unless it is the only member
#   aside         moves the database aside; refused on the server that was reset
#   join          starts k3s with the staged settings, and waits until this member is a voter
#   clear         deletes the recovery's files except its copies; a drill's recovery also deletes the copies of earlier drills
#   drop          cancels the recovery: the server runs as before, with the data that a drill moved away restored; exit 5 if it was reset
#   snapshot DIR COMMAND...   saves a snapshot for a drill into DIR, and deletes those of earlier drills
#   saved DIR     prints the path of that snapshot; exit 1 if it is too old for a drill. Changes nothing
#   read FILE N   prints block N of a snapshot, 64 KiB in base64; changes nothing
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
# Exists on the server that is reset. An earlier version wrote the journal's cursor into it, and had no log.
reset_began=$home/recovery-reset
reset_log=$copy/reset.log
# Exists on a server that was stopped before the recovery, and not by a drill.
was_stopped=$home/recovery-stopped
# Exists if K3s ran normally after a reset had begun. Clients may have written to it, so the recovery cannot be cancelled.
final=$home/recovery-final
launch=$home/launch
passing=/run/systemd/system
lasting=/etc/systemd/system
drop_in=zz-muster-recovery.conf
# The drop-in of a recovery that an earlier version has begun.
earlier_drop_in=$passing/k3s.service.d/muster-recovery.conf
# Where a drill's lost-disk.sh moves the data, and the files with which its k3s-server.sh keeps k3s stopped.
away=$data/server/db/muster-away
no_data=$lasting/k3s.service.d/muster-no-data.conf
held=/run/muster-hold-k3s
taken_down=/run/muster-down-k3s
held_settings=/run/systemd/system/k3s.service.d/muster-hold.conf
snapshots=$data/server/db/snapshots
drill_snapshot=muster-drill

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
    journalctl _SYSTEMD_UNIT=k3s.service --lines=2 --output=cat --no-pager 2>/dev/null | cut -c 1-200 | tr '\n' ' '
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
    find "$argument/" -name "$drill_snapshot-*" -type f -printf '%T@ %p\n' 2>/dev/null | sort -rn | head -n 1 | cut -d ' ' -f 2-
}

require_down() {
    main_process
    [ -z "$pid" ] || fail "k3s runs (process $pid): nothing is done while another member runs; systemctl stop k3s there"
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
        print_fact database "$(bytes "$database/")"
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
        stop_k3s
        release_hold
        echo "$node: k3s does not run"
        ;;
    stopped)
        require_down
        ;;
    copy)
        require_reserved
        require_down
        mkdir -p "$data/server/db"
        [ -d "$copy" ] || make_copy
        echo "$node: $(bytes "$copy") bytes, in $copy"
        ;;
    stage)
        require_reserved
        shift 4
        stage "$@"
        ;;
    reset)
        require_reserved
        settle_reset
        if [ ! -e "$reset_began" ] || ! reset_succeeded; then
            require_down
            [ ! -e "$flag" ] || [ -n "$argument" ] || [ -e "$reset_began" ] ||
                fail "a reset began here earlier, and K3s refuses another one: start k3s; if it does not serve, delete $flag"
            [ -d "$copy" ] || fail "there is no copy of its data, so that it is not reset"
            [ -z "$argument" ] || [ -f "$argument" ] || fail "there is no snapshot $argument"
            ! database_changed_since "$copy" || make_copy
            # K3s compresses a snapshot into a .zip with one file, which gzip can read. Some versions cannot restore it themselves.
            case $argument in *.zip) gzip -dc <"$argument" >"$copy/unpacked-snapshot" || fail "cannot unpack $argument" ;; esac
            [ -z "$argument" ] || require_room "$(gzip -dcf <"$argument" | wc -c)" "the restored database"
            old_databases >"$copy/old-databases"
            : >"$reset_log"
            sed -i "1i exec >>\"\$(cat $launch/log)\" 2>&1" "$launch/start"
            printf %s "$reset_log" >"$launch/log"
            use_launch "$passing" Restart=no
            rm -f "$flag"
            : >"$reset_began"
            sync "$reset_log" "$copy/old-databases" "$copy" "$data/server/db" "$reset_began" "$home"
            systemctl reset-failed k3s 2>/dev/null || :
            systemctl start k3s || :
            await_reset
            if ! reset_succeeded; then
                response=$({ tail -n 2 "$reset_log" | grep . || log_excerpt; } | cut -c 1-200 | tr '\n' ' ')
                undo_reset
                fail "the reset did not succeed$hung: $response(all output: $reset_log)"
            fi
            sync "$reset_log"
        fi
        drop_launch
        rm -f "$copy/unpacked-snapshot"
        case $id in drill-*) drop_old_database ;; esac
        echo "$node: was reset, and is the only member"
        ;;
    start)
        require_reserved
        drop_launch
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
        members=$(limit=30 etcd_request cluster/member/list '{}' | tr '{' '\n' | grep '"peerURLs"' | while read -r each; do field name "$each"; done)
        [ "$members" = "$(cat "$database/name")" ] ||
            fail "is not the only member after its reset; etcd lists: $(printf %s "${members:-none}" | tr '\n' ' ')"
        echo "$node: etcd serves, at revision $revision"
        ;;
    aside)
        require_reserved
        require_down
        [ ! -e "$reset_began" ] || fail "is the server that was reset: its data is never moved"
        use_launch_to_join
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
        remove_drop_ins "$no_data"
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
        if [ -z "$pid" ]; then
            use_launch_to_join
            systemctl reset-failed k3s 2>/dev/null || :
            systemctl start k3s || fail "k3s does not start: $(log_excerpt)"
        fi
        # K3s removes a learner that makes no progress for five minutes (k3s-io/k3s, pkg/etcd).
        give_up=$(($(uptime_seconds) + 280))
        until status=$(etcd_request maintenance/status '{}') && [ -n "$(field leader "$status")" ] && [ "$(field leader "$status")" != 0 ] &&
            [ "$(field isLearner "$status")" != true ]; do
            [ "$(uptime_seconds)" -lt "$give_up" ] || fail "no voter after 280 s: $(log_excerpt)"
            sleep 0.3
        done
        # The running process already knows which server to join. From its next start on it has data and does not need the setting.
        drop_launch
        echo "$node: is a voter, in term $(field raftTerm "$status")"
        ;;
    clear)
        [ "$(cat "$reservation" 2>/dev/null)" = "$id" ] || exit 0
        drop_launch
        rm -f "$reset_began" "$final" "$reservation" "$was_stopped"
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
        settle_reset
        [ ! -e "$reset_began" ] || { echo "$node: was reset" >&2 && exit 5; }
        drop_launch
        main_process
        if [ -z "$pid" ] && [ -e "$away/etcd" ] && [ ! -e "$database" ]; then
            mv "$away/etcd" "$database"
            rmdir "$away"
            sync "$data/server/db"
        fi
        [ -e "$away/etcd" ] || remove_drop_ins "$no_data"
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
        find "$argument/" -name "$drill_snapshot-*" -type f -delete 2>/dev/null || :
        shift 5
        response=$("$@" --name "$drill_snapshot" --etcd-s3=false --etcd-snapshot-compress=false 2>&1) ||
            fail "cannot save a snapshot: $(printf '%s\n' "$response" | tail -n 1 | cut -c 1-200)"
        file=$(newest_saved)
        [ -n "$file" ] || fail "a snapshot was saved, and none is in $argument"
        echo "$node: saved $file, $(bytes "$file") bytes"
        ;;
    saved)
        file=$(newest_saved)
        [ -n "$file" ] || fail "no drill has saved a snapshot in $argument"
        age=$(($(date +%s) - $(stat -c %Y "$file")))
        [ "$age" -lt 900 ] || fail "the snapshot $file is $((age / 60)) min old: a drill restores only snapshots of the last 15 min"
        echo "$file"
        ;;
    read)
        [ -f "$argument" ] || fail "there is no snapshot $argument"
        case $argument in
            *.zip) gzip -dc <"$argument" | tail -c "+$(($6 * 65536 + 1))" | head -c 65536 ;;
            *) dd "if=$argument" bs=64K "skip=$6" count=1 2>/dev/null ;;
        esac | base64
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
