#!/bin/sh
# The init process of a K3s lab on this machine. It is PID 1 of its PID namespace and has its own mount namespace: when it exits, the kernel kills
# every server and releases their mounts and their network, including the link from the machine to it.
#
#   sh k3s-init.sh LAB     prints the output of start-servers.sh; keeps running if it reads "stay", and exits at end of input
set -eu
cd "$1"
sh start-servers.sh </dev/null &
read -r word
[ "$word" = stay ]
exec </dev/null >>first.log 2>&1
while :; do
    sleep infinity &
    wait $! || :
done
