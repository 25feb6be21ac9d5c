#!/bin/sh
# Waits until the network link of an ended lab is gone, and deletes the lab's cgroups in every hierarchy.
#
#   sh cleanup-cgroups.sh LINK        exit 0 if nothing is left; else prints what is left, and exits with 1
set -u
link=$1
left() {
    if ip link show "$link" >/dev/null 2>&1; then echo "the link $link"; fi
    for place in $(awk '$3 == "cgroup" || $3 == "cgroup2" { print $2 }' /proc/mounts | sort -u); do
        [ -d "$place/$link" ] || continue
        find "$place/$link" -depth -type d -exec rmdir {} + 2>/dev/null
        if [ -d "$place/$link" ]; then echo "the group $place/$link"; fi
    done
}
for _ in $(seq 50); do
    what=$(left)
    [ -n "$what" ] || exit 0
    sleep 0.1
done
echo "$what"
exit 1
