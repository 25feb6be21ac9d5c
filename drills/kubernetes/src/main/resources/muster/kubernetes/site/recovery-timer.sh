#!/bin/sh
# Schedules a node's automatic recovery with systemd, without a running Muster: a timer for the deadline, and a service that also runs at boot.
#
#   sh recovery-timer.sh SCRIPTS GUARD set FAULT CENTISECONDS  schedules the recovery, counted from now
#   sh recovery-timer.sh SCRIPTS GUARD shows FAULT             exit 0 if the timer or service is active and the service is enabled; prints both
#   sh recovery-timer.sh SCRIPTS GUARD ring FAULT              starts the service now
#   sh recovery-timer.sh SCRIPTS GUARD clear FAULT             removes the timer and the service
#
# SCRIPTS is the directory of this script and of guard.sh, GUARD the directory of the guard's state.
set -eu
export LC_ALL=C
scripts=$1 guard=$2 verb=$3 fault=$4
unit=muster-heal-$fault
folder=/etc/systemd/system

case $verb in
    set)
        # The timer counts time since boot and does not survive a reboot. The service is enabled: it starts at boot, and finds that the
        # deadline belongs to an earlier boot.
        cat >"$folder/$unit.service" <<END
[Unit]
Description=Muster undoes what a drill broke ($fault)
StartLimitIntervalSec=0

[Service]
ExecStart=/bin/sh $scripts/guard.sh $guard watch $fault
Restart=on-failure
RestartSec=1
OOMScoreAdjust=-1000
KillMode=process

[Install]
WantedBy=multi-user.target
END
        cat >"$folder/$unit.timer" <<END
[Unit]
Description=Muster's deadline ($fault)

[Timer]
OnActiveSec=$(($5 * 10))ms
AccuracySec=100ms
END
        sync "$folder/$unit.service" "$folder/$unit.timer"
        systemctl daemon-reload
        systemctl --quiet enable "$unit.service" 2>/dev/null
        sync "$folder/multi-user.target.wants"
        systemctl start "$unit.timer"
        ;;
    shows)
        if ! systemctl --quiet is-active "$unit.timer" && ! systemctl --quiet is-active "$unit.service"; then
            echo "neither $unit.timer nor its service is active"
            exit 1
        fi
        systemctl --quiet is-enabled "$unit.service" || { echo "$unit.service is not enabled" && exit 1; }
        echo "systemd holds $unit.timer, and $unit.service for the next boot"
        ;;
    ring)
        systemctl start --no-block "$unit.service"
        ;;
    clear)
        # If the unit files cannot be deleted, they have no effect before the next boot.
        systemctl stop "$unit.timer" "$unit.service" 2>/dev/null || :
        systemctl --quiet disable "$unit.service" 2>/dev/null || :
        rm -f "$folder/$unit.service" "$folder/$unit.timer" "$folder/multi-user.target.wants/$unit.service"
        # systemd cannot reload if /run is full. Both units are stopped, and their files are gone at the next boot.
        systemctl daemon-reload || :
        systemctl reset-failed "$unit.service" "$unit.timer" 2>/dev/null || :
        left=$(systemctl list-unit-files --no-legend "$unit.*" || :)
        [ -z "$left" ] || { echo "systemd still has $left" && exit 1; }
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
