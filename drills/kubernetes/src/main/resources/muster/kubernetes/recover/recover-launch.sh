# shellcheck shell=dash disable=SC2154,SC2034 # it shares its variables with recover.sh
# Functions of recover.sh, which follows this text: start K3s with changed settings, and prepare, judge or revert a reset.
#
# The changed settings are a script and a copy of the configuration in $launch. A drop-in makes the unit run that script, so K3s keeps the unit's
# limits, environment and journal. The operator's own files are never edited.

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

# K3s writes its flag before it starts etcd, so the flag alone proves nothing. The journal may be late, or switched off.
reset_succeeded() {
    journalctl --unit=k3s --after-cursor="$(cat "$reset_began")" --output=cat --no-pager 2>/dev/null |
        grep -q 'Managed etcd cluster membership has been reset' && return 0
    [ -e "$flag" ] && [ "$(systemctl show --property=ExecMainCode --value k3s)" = 1 ] &&
        [ "$(systemctl show --property=ExecMainStatus --value k3s)" = 0 ]
}

make_copy() {
    needed=$(($(bytes "$database/" | grep . || echo 0) + $(bytes "$snapshots" | grep . || echo 0)))
    room=$(df --output=avail -B1 "$data/server/db" | tail -n 1 | tr -d ' ')
    [ $((needed + (64 << 20))) -le "$room" ] ||
        fail "the copy takes $((needed >> 20)) MiB, and $data/server/db has $((room >> 20)) MiB free: free disk space there"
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
        if [ -d "$copy/etcd" ]; then cp -a "$copy/etcd/." "$database"; else rmdir "$database"; fi
        sync -f "$copy"
    fi
    rm -f "$flag"
    [ -e "$final" ] || rm -f "$reset_began"
    sync "$data/server/db" "$home"
    drop_settings
}

