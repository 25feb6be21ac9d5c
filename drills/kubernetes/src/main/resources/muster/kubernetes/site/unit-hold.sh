# Sourced by scripts that stop a systemd unit and prevent its restart. They set service, the unit, hold, a file, and settings, a drop-in of the unit.
# With the drop-in, the unit starts only if the file does not exist. A mask in /run would not prevent a start if the unit is in /etc.

hold_unit() {
    : >"$hold"
    mkdir -p "${settings%/*}"
    printf '[Unit]\nConditionPathExists=!%s\n' "$hold" >"$settings"
    systemctl daemon-reload
}

is_stopping() {
    [ "$(systemctl show --property=ActiveState --value "$service")" = deactivating ]
}

# await_stop: waits for the end of a stop that is under way; fails after 40 s. Until then the old process runs, and may accept connections.
await_stop() {
    for _ in $(seq 80); do
        is_stopping || return 0
        sleep 0.5
    done
    return 1
}

release_hold() {
    [ -e "$hold" ] || [ -e "$settings" ] || return 0
    rm -f "$hold" "$settings"
    rmdir "${settings%/*}" 2>/dev/null || :
    # systemd cannot reload if /run is full. The drop-in that it still has loaded then prevents nothing, because its file is gone.
    systemctl daemon-reload || :
}
