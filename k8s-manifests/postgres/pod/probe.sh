#!/bin/sh
# sh probe.sh ready    exit 0 if PostgreSQL accepts connections
# sh probe.sh alive    exit 0 unless PostgreSQL should run but does not respond at all; always 0 while a drill holds the server
runtime=/run/muster
if [ "$1" = ready ]; then
    exec pg_isready -q -h 127.0.0.1 -p 5432 -t 1
fi
# Truncates a log of 16 MiB or more: the kubelet has collected its content by now.
[ "$(stat -c %s "$runtime/log")" -lt 16777216 ] || : >"$runtime/log"
[ -e "$runtime/wanted" ] && [ ! -e "$runtime/held" ] || exit 0
pg_isready -q -h 127.0.0.1 -p 5432 -t 3
[ $? -le 1 ]
