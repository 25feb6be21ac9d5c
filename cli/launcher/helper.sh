#!/bin/sh
# What Java cannot do for a lab by itself (ADR 0018). The class Launcher calls this script.
#
#   helper.sh install yes|no|ask SERVER...   installs what a lab with these servers needs: etcd and postgres, or k3s alone
#   helper.sh enter COMMAND...               executes the command in the network of the running lab
#   helper.sh watch PID FILE                 takes an ephemeral lab down if the process ends before it has deleted the file
set -u
home=${0%/cli/launcher/helper.sh}
. "$home/cli/launcher/enter-lab.sh"
verb=$1
shift

case $verb in
    install)
        . "$home/cli/launcher/packages.sh"
        # Packages are for all users.
        umask 022
        installing=$1
        shift
        programs="$* $lab_programs"
        [ "$*" != k3s ] || programs='systemd-nspawn debootstrap mkfs.ext4 ssh ssh-keygen ip unshare nsenter setsid flock'
        # shellcheck disable=SC2086 # it is several words
        require muster "$installing" $programs
        ;;
    enter)
        live_lab && enter_lab "$@"
        printf 'muster: cannot enter the lab: it has ended, or belongs to another user\n        next: muster lab status\n' >&2
        exit 3
        ;;
    watch)
        exec </dev/null >/dev/null 2>&1
        while [ -e "$2" ] && kill -0 "$1"; do sleep 0.1; done
        rm "$2" && live_lab && exec "$home/muster" lab down --unless-used
        ;;
esac
