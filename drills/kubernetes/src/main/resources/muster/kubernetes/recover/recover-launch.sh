# shellcheck shell=dash disable=SC2154,SC2034 # it shares its variables with recover.sh
# Functions of recover.sh, which follows this text: stop K3s, start it with changed settings, and prepare, judge or revert a reset.
#
# The changed settings are a script and a copy of the configuration in $launch. A drop-in makes the unit run that script, so K3s keeps the unit's
# limits and environment. The operator's own files are never edited.

# stage SCRIPT CONFIGURATION DROP-IN...: writes the changed settings, which may contain the token.
stage() {
    umask 077
    rm -rf "$launch.new"
    mkdir -p "$launch.new/config.yaml.d"
    printf %s "$1" >"$launch.new/start"
    printf %s "$2" >"$launch.new/config.yaml"
    shift 2
    number=1000
    for text; do
        number=$((number + 1))
        printf %s "$text" >"$launch.new/config.yaml.d/$number.yaml"
    done
    sync -f "$launch.new"
    rm -rf "$launch"
    mv "$launch.new" "$launch"
    sync "$home"
}

# use_launch UNITS LINE...: adds the drop-in to the unit below that folder. Its name makes it the last one, after an override.conf.
use_launch() {
    [ -f "$launch/start" ] || fail "has no settings for this step in $launch"
    folder=$1/k3s.service.d
    shift
    mkdir -p "$folder"
    printf '%s\n' '[Service]' Type=exec ExecStart= "ExecStart=/bin/sh $launch/start" "$@" >"$folder/$drop_in"
    sync "$folder/$drop_in" "$folder" "${folder%/*}"
    systemctl daemon-reload
}

# A server without data that reboots must still join: with its own settings, the first server would start an empty cluster.
use_launch_to_join() {
    if [ -w "$lasting" ]; then use_launch "$lasting"; else use_launch "$passing"; fi
}

# remove_drop_ins FILE...
remove_drop_ins() {
    removed=
    for each; do
        [ -e "$each" ] || continue
        rm -f "$each"
        rmdir "${each%/*}" 2>/dev/null || :
        removed=yes
    done
    [ -z "$removed" ] || systemctl daemon-reload
}

drop_settings() {
    remove_drop_ins "$passing/k3s.service.d/$drop_in" "$lasting/k3s.service.d/$drop_in" "$earlier_drop_in"
}

drop_launch() {
    drop_settings
    rm -rf "$launch" "$launch.new" /run/muster-recovery
}

# While the reset's drop-in exists, the unit can only reset. So no client has written anything since the reset began.
only_resets() {
    [ -e "$passing/k3s.service.d/$drop_in" ] || [ -e "$earlier_drop_in" ]
}

stop_k3s() {
    # A suspended k3s (SIGSTOP) would not handle the stop signal.
    main_process
    [ -z "$pid" ] || kill -CONT "$pid" 2>/dev/null || :
    # With --log, the server is a child of the main process, and may outlive it.
    forked=$(cat "/proc/${pid:-none}"/task/*/children 2>/dev/null || :)
    program=$(readlink "/proc/${pid:-none}/exe" || :)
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
    for child in $forked; do
        while [ -n "$program" ] && [ "$(readlink "/proc/$child/exe" || :)" = "$program" ]; do
            [ "$(uptime_seconds)" -lt "$give_up" ] || fail "k3s has not ended, though it was killed"
            [ "$(uptime_seconds)" -lt "$kill_at" ] || kill -KILL "$child" 2>/dev/null || :
            sleep 0.2
        done
    done
}

# Waits until the reset has ended, and kills one that hangs.
await_reset() {
    kill_at=$(($(uptime_seconds) + 280))
    hung=
    while main_process && [ -n "$pid" ]; do
        if [ "$(uptime_seconds)" -ge "$kill_at" ]; then
            [ "$(uptime_seconds)" -lt $((kill_at + 30)) ] || fail "the reset has not ended, though it was killed"
            hung=' within 280 s'
            kill -KILL "$pid" 2>/dev/null || :
        fi
        sleep 0.3
    done
}

# Only K3s's closing line is proof. It writes its flag before it starts etcd, and a reset that a signal ends has exit code 0.
reset_succeeded() {
    if [ -e "$reset_log" ]; then
        cat "$reset_log"
    elif [ -s "$reset_began" ]; then
        journalctl --unit=k3s --after-cursor="$(cat "$reset_began")" --output=cat --no-pager 2>/dev/null
    fi | grep -q 'cluster membership has been reset'
}

# Judges a reset whose end no step has seen, and reverts one that has not finished.
settle_reset() {
    [ -e "$reset_began" ] || return 0
    if only_resets; then
        await_reset
        reset_succeeded || undo_reset
    elif ! reset_succeeded; then
        # After a reboot, K3s starts with what the reset has left. It removes the flag when it serves clients.
        if [ -e "$flag" ] && ! serves; then stop_k3s; fi
        main_process
        if [ -e "$flag" ] && [ -z "$pid" ] && [ ! -e "$final" ]; then
            undo_reset
        else
            : >"$final"
            sync "$final" "$home"
        fi
    fi
}

# require_room BYTES PURPOSE
require_room() {
    room=$(df --output=avail -B1 "$data/server/db" | tail -n 1 | tr -d ' ')
    [ $(($1 + (64 << 20))) -le "$room" ] ||
        fail "$2 takes $(($1 >> 20)) MiB, and $data/server/db has $((room >> 20)) MiB free: free disk space there"
}

# A restore renames the database to etcd-old-TIME.
old_databases() {
    find "$data/server/db/" -maxdepth 1 -name 'etcd-old-*'
}

# Deletes what this recovery's restore has renamed. The copy has the same data.
drop_old_database() {
    [ -e "$copy/old-databases" ] || return 0
    old_databases | { grep -vxFf "$copy/old-databases" || :; } | while read -r each; do rm -rf "$each"; done
    rm "$copy/old-databases"
}

make_copy() {
    require_room $(($(bytes "$database/" | grep . || echo 0) + $(bytes "$snapshots" | grep . || echo 0))) "the copy"
    rm -rf "$copy.part"
    mkdir -m 700 "$copy.part"
    [ ! -d "$database" ] || cp -a "$database/." "$copy.part/etcd"
    [ ! -d "$snapshots" ] || cp -a "$snapshots" "$copy.part/snapshots"
    sync -f "$copy.part"
    [ ! -d "$copy" ] || mv "$copy" "$copy-until-$(date +%s)"
    mv "$copy.part" "$copy"
    sync "$data/server/db"
}

# database_changed_since FILE
database_changed_since() {
    if [ -d "$database" ]; then
        [ -n "$(find "$database/" -cnewer "$1" -print -quit)" ]
    else
        [ -d "$copy/etcd" ]
    fi
}

# Gives the server the data that it had before a failed reset. The copy stays, so this can be repeated.
undo_reset() {
    if database_changed_since "$reset_began"; then
        [ -d "$copy" ] || fail "its reset has failed, and the copy of its data is gone: $copy"
        [ ! -d "$database" ] || find "$database/" -mindepth 1 -delete
        if [ -d "$copy/etcd" ]; then cp -a "$copy/etcd/." "$database"; else rm -df "$database"; fi
        sync -f "$copy"
    fi
    drop_old_database
    rm -f "$flag" "$copy/unpacked-snapshot"
    [ -e "$final" ] || rm -f "$reset_began"
    sync "$data/server/db" "$home"
    drop_settings
}

