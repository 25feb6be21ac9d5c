#!/bin/sh
# Protects one node while a fault is injected on it: node lock, recovery timer and emergency stop. The script is the same for every kind of
# node and needs no network, no cluster member and no running Muster. It measures time since boot, never wall-clock time, and ignores locks
# and deadlines from an earlier boot.
#
#   sh guard.sh FOLDER acquire TOKEN LEASE WHO      locks the node for LEASE centiseconds
#   sh guard.sh FOLDER renew TOKEN LEASE            restarts the lease with LEASE centiseconds, if it has not expired or only a reboot has ended it
#   sh guard.sh FOLDER release TOKEN                releases the lock, if TOKEN holds it
#   sh guard.sh FOLDER arm FAULT TOKEN WITHIN WHAT HEAL CLEAN TIMER
#                                                   schedules automatic recovery on the node after WITHIN centiseconds
#   sh guard.sh FOLDER armed FAULT                  exit 0 if automatic recovery is scheduled and its timer is set
#   sh guard.sh FOLDER inject FAULT TOKEN SCRIPT    runs SCRIPT if the lease is valid, drills are not halted and recovery is scheduled
#   sh guard.sh FOLDER act TOKEN SECONDS SCRIPT     runs SCRIPT for at most SECONDS, if the lease is valid and drills are not halted
#   sh guard.sh FOLDER heal FAULT SCRIPT            runs the recovery SCRIPT; the fault can never be injected after that. Exits with 76,
#                                                   without running SCRIPT, if the fault was never armed or the node already recovered
#   sh guard.sh FOLDER disarm FAULT                 deletes the record of a recovered fault; it can never be armed again
#   sh guard.sh FOLDER watch FAULT                  waits for the deadline, then recovers; TIMER starts this
#   sh guard.sh FOLDER open                         prints the armed faults; exit 1 if one of them has not recovered
#   sh guard.sh FOLDER halt WHY                     recovers all armed faults at once and refuses new ones
#   sh guard.sh FOLDER resume                       allows drills again after halt
#
# Exits with 75 if a request is refused and with 77 if drills are halted. ADR 0005 describes TIMER and the files in FOLDER, whose names are fixed.
set -eu
export LC_ALL=C
umask 077
here=$1 verb=$2
shift 2
read -r boot </proc/sys/kernel/random/boot_id
not_armed='nothing is open: it is not armed here'

# Centiseconds since boot. The 1 before the fraction prevents the shell from reading its leading zero as octal.
now() {
    read -r uptime _ </proc/uptime
    now=$((${uptime%.*} * 100 + 1${uptime#*.} - 100))
}

refuse() {
    echo "$*" >&2
    exit 75
}

# put FILE TEXT: replaces the file atomically.
put() {
    printf '%s\n' "$2" >"$1.new"
    mv "$1.new" "$1"
}

# reserve FILE: creates a blank file with room for the text of write_over. Recovery must work on a full disk, so it creates no file.
reserve() {
    [ -s "$1" ] || printf '%1000s\n' '' >"$1"
}

# write_over FILE TEXT: replaces the first line; needs no new inode and no new block. Fails if the file is missing or cannot be written.
write_over() {
    [ -e "$1" ] && (printf '%.999s\n' "$2" 1<>"$1") 2>/dev/null
}

# text_of FILE: prints its first line; empty if nothing was written.
text_of() {
    text=
    [ ! -e "$1" ] || read -r text <"$1" || :
    printf '%s' "$text"
}

# unmark FILE: ends the state that this file marks. Fails if the file cannot be deleted.
unmark() {
    rm -f "$1" 2>/dev/null
}

make_folder() {
    mkdir -p "$here/harms"
    : >>"$here/gate"
    : >>"$here/lease"
    : >>"$here/used"
    reserve "$here/halted"
}

# open_lock DESCRIPTOR FILE: opens the file for flock. Write access is needed on NFS only.
open_lock() {
    if [ -w "$2" ]; then
        eval "exec $1<>\"\$2\""
    else
        eval "exec $1<\"\$2\""
    fi
}

# Takes the lock that serializes injections, actions, recoveries and acquire. Scripts run with descriptor 9 closed; otherwise a background
# process that they leave behind would hold this lock.
lock_node() {
    open_lock 9 "$here/gate"
    flock -w 40 9 || refuse "the node is busy with another injection or heal"
}

# A separate lock, held only briefly, so that a lease can be renewed during a long injection.
lock_lease() {
    open_lock 7 "$here/lease"
    flock -w 5 7 || refuse "another process is changing the node's lease"
}

require_not_halted() {
    why=$(text_of "$here/halted")
    if [ -n "$why" ]; then
        echo "drills are halted here: $why" >&2
        exit 77
    fi
}

lease_is_valid() {
    holder='' holder_boot='' since=0 until=0 who=''
    [ -s "$here/lock" ] || return 1
    read -r holder holder_boot since until who <"$here/lock"
    now
    [ "$holder_boot" = "$boot" ] && [ "$until" -gt "$now" ]
}

# require_lease TOKEN: the fencing check. A holder that was suspended past its lease is refused, whether or not another drill holds the lock now.
require_lease() {
    if lease_is_valid; then
        [ "$holder" = "$1" ] || refuse "the lock is held by another drill: $who"
        return 0
    fi
    refuse "the lock's lease has run out"
}

seconds_until() {
    now
    left=$((($1 - now + 99) / 100))
    [ "$left" -gt 0 ] || left=0
}

# is_open FAULT-FOLDER: exit 0 if the fault may be active. Nothing is injected before arming has completed.
is_open() {
    [ -e "$1/armed" ] && [ -e "$1/unhealed" ]
}

# A late command for a disarmed fault must have no effect.
was_used() {
    grep -Fxq -- "$1" "$here/used"
}

# If this cannot be recorded, a late arm command may still succeed. It injects nothing, and the node disarms it at its deadline.
mark_used() {
    was_used "$1" || (printf '%s\n' "$1" >>"$here/used") 2>/dev/null || :
}

# timer FAULT VERB [WORD]: runs the fault's recovery timer script.
timer() {
    timer_fault=$1
    shift
    [ -s "$timer_fault/alarm" ] || return 1
    sh "$timer_fault/alarm" "$1" "${timer_fault##*/}" "${2:-}" 7>&- 9>&-
}

require_armed() {
    is_open "$1" && [ -e "$1/injectable" ] || refuse "its recovery is not armed"
    timer "$1" shows >/dev/null 2>&1 || refuse "no recovery timer is running"
    read -r armed_boot deadline <"$1/deadline"
    now
    [ "$armed_boot" = "$boot" ] && [ "$deadline" -gt "$now" ] || refuse "its recovery deadline has passed"
}

# Retries recovery until the node is clean or the fault is disarmed. Discards the recovery script's output: writing it to a full disk would fail.
recover_unattended() {
    open_lock 9 "$here/gate"
    flock 9
    # Another drill may have locked the node since and injected the same fault.
    is_open "$fault" || exit 0
    unmark "$fault/injectable" || :
    sh "$fault/heal" >/dev/null 2>&1 8>&- 9>&- || :
    rounds=25
    while [ "$rounds" -gt 0 ]; do
        if seen=$(sh "$fault/clean" 2>&1 8>&- 9>&-); then
            write_over "$fault/outcome" "the node healed by itself: $(printf '%s\n' "$seen" | tail -n 1)" || :
            unmark "$fault/unhealed" || :
            exit 0
        fi
        rounds=$((rounds - 1))
        sleep 0.2
    done
    write_over "$fault/outcome" "$(printf '%s\n' "$seen" | tail -n 1)" || :
    exec 9>&-
    sleep 2
}

# is_due FAULT-FOLDER: exit 0 if its deadline has passed or was set in an earlier boot.
is_due() {
    read -r armed_boot deadline 2>/dev/null <"$1/deadline" || return 0
    now
    [ "$armed_boot" != "$boot" ] || [ "$now" -ge "$deadline" ]
}

# forget_old FAULT-FOLDER: deletes the record of a fault that the node recovered before its last boot or more than a day ago: the Muster that
# injected it may never ask for it.
forget_old() {
    [ -e "$1/armed" ] && read -r armed_boot deadline <"$1/deadline" || return 0
    now
    [ "$armed_boot" != "$boot" ] || [ "$now" -gt $((deadline + 8640000)) ] || return 0
    timer "$1" clear >/dev/null 2>&1 || return 0
    mark_used "${1##*/}"
    rm -f "$1/armed" && rm -rf "$1" || :
}

case $verb in
    acquire) make_folder ;;
    halt) (make_folder) 2>/dev/null || : ;;
    *)
        # If no drill ever locked this node, nothing is armed and nothing can be.
        if [ ! -e "$here/halted" ]; then
            case $verb in
                heal)
                    echo "$not_armed"
                    exit 76
                    ;;
                disarm | open | release | resume | watch) exit 0 ;;
                *) refuse "the lock's lease has run out" ;;
            esac
        fi
        ;;
esac

case $verb in
    acquire)
        lock_node
        require_not_halted
        if lease_is_valid; then
            seconds_until "$until"
            refuse "another drill runs here: $who, since $(((now - since) / 100)) s, until in $left s at the latest"
        fi
        for fault in "$here"/harms/*; do
            # If arming was interrupted, the fault stays unarmed: arm needs the lock that this command holds.
            if ! is_open "$fault"; then
                forget_old "$fault"
                continue
            fi
            read -r _ deadline <"$fault/deadline"
            seconds_until "$deadline"
            refuse "an earlier drill's fault is still open here: $(cat "$fault/what"), recovers by itself in $left s at the latest"
        done
        lock_lease
        now
        put "$here/lock" "$1 $boot $now $((now + $2)) $3"
        echo "locked for $(($2 / 100)) s"
        ;;
    renew)
        lock_lease
        require_not_halted
        # Nobody has locked the node since it rebooted. A drill that reboots the only node would otherwise lose its lock.
        if ! lease_is_valid && [ "$holder" = "$1" ] && [ "$holder_boot" != "$boot" ]; then since=$now; else require_lease "$1"; fi
        put "$here/lock" "$1 $boot $since $((now + $2)) $who"
        ;;
    release)
        lock_lease
        if lease_is_valid && [ "$holder" = "$1" ]; then
            rm -f "$here/lock"
        fi
        ;;
    arm)
        fault=$here/harms/$1
        lock_node
        require_not_halted
        require_lease "$2"
        if was_used "$1"; then
            refuse "it was armed or healed before"
        fi
        printf '%s\n' "$1" >>"$here/used"
        mkdir "$fault"
        : >"$fault/injectable"
        : >"$fault/unhealed"
        : >"$fault/watch"
        reserve "$fault/outcome"
        put "$fault/what" "$4"
        put "$fault/heal" "$5"
        put "$fault/clean" "$6"
        put "$fault/alarm" "$7"
        now
        put "$fault/deadline" "$boot $((now + $3))"
        sync "$fault/heal" "$fault/clean" "$fault/alarm" "$fault/deadline" "$fault" "$here/harms"
        timer "$fault" set "$3"
        # Written last, and synced before anything can be injected: the caller or the node's power may fail at any point during arming.
        put "$fault/armed" "$now"
        sync "$fault/armed" "$fault"
        ;;
    armed)
        fault=$here/harms/$1
        rounds=100
        until shown=$(timer "$fault" shows 2>&1); do
            rounds=$((rounds - 1))
            [ "$rounds" -gt 0 ] && [ -d "$fault" ] || refuse "no recovery timer is running${shown:+: $shown}"
            sleep 0.02
        done
        require_armed "$fault"
        echo "recovers by itself in $(((deadline - now) / 100)) s at the latest${shown:+: $shown}"
        ;;
    inject)
        fault=$here/harms/$1
        lock_node
        require_not_halted
        require_lease "$2"
        require_armed "$fault"
        timeout --foreground -k 1 20 sh -c "$3" 9>&-
        ;;
    act)
        lock_node
        require_not_halted
        require_lease "$1"
        timeout --foreground -k 1 "$2" sh -c "$3" 9>&-
        ;;
    heal)
        fault=$here/harms/$1
        lock_node
        if [ ! -e "$fault/armed" ]; then
            # Nothing is injected without arming. A late arm or inject command must see that recovery already ran.
            mark_used "$1"
            echo "$not_armed"
            exit 76
        fi
        if [ ! -e "$fault/unhealed" ]; then
            # The node already recovered automatically, and another drill may have locked it since.
            text_of "$fault/outcome"
            echo
            exit 76
        fi
        unmark "$fault/injectable" || echo "cannot record the recovery in $fault" >&2
        sh -c "$2" 9>&-
        ;;
    disarm)
        fault=$here/harms/$1
        lock_node
        # An inject command may still be on its way: only a recovery that held this lock prevents it.
        if is_open "$fault" && [ -e "$fault/injectable" ]; then
            refuse "its recovery has not run, or could not be recorded"
        fi
        response=$(timer "$fault" clear 2>&1) || [ ! -s "$fault/alarm" ] ||
            refuse "cannot remove the recovery timer: $(printf '%s\n' "$response" | tail -n 1)"
        mark_used "$1"
        # Deletes the marker of an open fault first, because this command may be interrupted.
        response=$(rm -f "$fault/armed" 2>&1 && rm -rf "$fault" 2>&1) ||
            refuse "cannot delete the record of the fault: $(printf '%s\n' "$response" | tail -n 1)"
        echo "disarmed"
        ;;
    watch)
        fault=$here/harms/$1
        trap '' HUP
        [ -e "$fault/watch" ] || exit 0
        open_lock 8 "$fault/watch"
        flock 8
        while [ -d "$fault" ]; do
            if is_due "$fault"; then
                recover_unattended
            else
                sleep 0.2
            fi
        done
        ;;
    open)
        left_open=0
        for fault in "$here"/harms/*; do
            [ -d "$fault" ] || continue
            if [ ! -e "$fault/armed" ]; then
                echo "${fault##*/}: $not_armed"
                continue
            fi
            seen=$(text_of "$fault/outcome")
            if [ ! -e "$fault/unhealed" ]; then
                echo "${fault##*/}: $seen"
                continue
            fi
            left_open=1
            read -r _ deadline 2>/dev/null <"$fault/deadline" || deadline=0
            seconds_until "$deadline"
            echo "${fault##*/}: open, recovers by itself in $left s at the latest${seen:+; not yet: $seen}"
        done
        exit "$left_open"
        ;;
    halt)
        noted=yes
        write_over "$here/halted" "$1" || noted=no
        for fault in "$here"/harms/*; do
            is_open "$fault" || continue
            if write_over "$fault/deadline" "$boot 0"; then
                timer "$fault" ring || :
            else
                # The deadline cannot be changed, so recovery starts now.
                setsid sh "$0" "$here" heal-now "${fault##*/}" </dev/null >/dev/null 2>&1 7>&- 9>&- &
            fi
        done
        [ "$noted" = yes ] || refuse "$here/halted cannot be written, so that new drills are not refused here"
        ;;
    heal-now)
        fault=$here/harms/$1
        while [ -d "$fault" ]; do recover_unattended; done
        ;;
    resume)
        write_over "$here/halted" '' || refuse "$here/halted cannot be written"
        ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
