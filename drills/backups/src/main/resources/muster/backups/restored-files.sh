#!/bin/sh
# Prepares the data directory of a physical backup, within the sandbox.
#
#   link                          points its tablespaces at their copies, and prints its version
#   disarm CONTROLDATA true|false removes all that ties it to the live server, and prints its label and control file; true asks for WAL
set -eu
chmod -R u+rwX,go= .
cd data
for file in PG_VERSION global/pg_control; do
    [ -s "$file" ] || { echo "it has no $file, so the job has not finished" >&2 && exit 1; }
done

case $1 in
    link)
        [ ! -h pg_wal ] || rm pg_wal
        mkdir -p pg_wal pg_tblspc
        for link in pg_tblspc/*; do
            [ -h "$link" ] || continue
            # pgBackRest names the folder after the tablespace, and all others after its OID.
            named=../tablespaces/$(basename "$(readlink "$link")")
            [ -d "../tablespaces/${link#*/}" ] || [ ! -d "$named" ] || mv "$named" "../tablespaces/${link#*/}"
            rm "$link"
        done
        for folder in /copy/tablespaces/*; do
            [ ! -d "$folder" ] || ln -s "$folder" pg_tblspc/
        done
        [ ! -f tablespace_map ] || while read -r oid _; do
            [ -d "pg_tblspc/$oid" ] || { echo "it lacks the tablespace $oid ($oid.tar)" >&2 && exit 1; }
        done <tablespace_map
        head -c 16 PG_VERSION
        ;;
    disarm)
        rm -rf postgresql.auto.conf recovery.conf standby.signal recovery.signal tablespace_map pg_replslot/*
        if [ -f backup_label ] || "$3"; then : >recovery.signal; fi
        "$2" . 2>&1
        [ ! -f backup_label ] || head -c 4096 backup_label
        ;;
esac
