"""Prints the backups and the WAL that Barman has of one server, as JSON.

local SERVER FILE    also writes a configuration for `barman recover` to FILE
cloud WORD...        takes the arguments of barman-cloud-backup-list
"""

import configparser
import json
import os
import pwd
import sys

from barman.infofile import BackupInfo


def local(name, own_file):
    import barman.config
    from barman.server import Server

    config = barman.config.Config(os.environ.get("BARMAN_CONFIG_FILE"))
    config.load_configuration_files_directory()
    live = config.get_server(name)
    if live is None:
        raise LookupError("its servers are: " + (", ".join(config.server_names()) or "none"))
    # Barman takes a folder that it may not read for an empty one.
    os.listdir(live.backup_directory)

    # With the owner's configuration, `recover` would run hooks, and move incoming WAL into the archive.
    scratch = os.path.dirname(own_file)
    own = configparser.ConfigParser(interpolation=None)
    own["barman"] = {"barman_user": pwd.getpwuid(os.getuid()).pw_name, "barman_home": scratch, "log_file": scratch + "/log"}
    own[name] = {
        "conninfo": "host=/nonexistent",
        "backup_method": "postgres",
        "archiver": "on",
        "backup_directory": live.backup_directory,
        "basebackups_directory": live.basebackups_directory,
        "recovery_staging_path": scratch,
        **{each + "_directory": scratch + "/" + each for each in ("wals", "incoming_wals", "streaming_wals", "errors")},
    }
    with open(own_file, "w") as file:
        own.write(file)
    barman.__config__ = barman.config.Config(own_file)
    backups = Server(barman.__config__.get_server(name)).get_available_backups(BackupInfo.STATUS_ALL)
    return backups, filter(os.path.exists, [live.wals_directory, live.incoming_wals_directory, live.streaming_wals_directory])


def cloud(*words):
    from barman.clients.cloud_backup_list import parse_arguments
    from barman.cloud import CloudBackupCatalog
    from barman.cloud_providers import get_cloud_interface

    config = parse_arguments(words)
    catalog = CloudBackupCatalog(get_cloud_interface(config), config.server_name)
    backups = catalog.get_backup_list()
    for label in catalog.unreadable_backups:
        backups[label] = BackupInfo(label, status=BackupInfo.FAILED)
    return backups, catalog.get_wal_paths().values()


def describe(label, backup):
    return {
        "id": label,
        "failed": backup.status == BackupInfo.FAILED,
        "end": backup.end_time.timestamp() if backup.end_time else 0.0,
        "bytes": backup.size or 0,
        "major": (backup.version or 0) // 10000,
        "tablespaces": {str(int(each.oid)): each.name for each in backup.tablespaces or []},
    }


try:
    found, wal = {"local": local, "cloud": cloud}[sys.argv[1]](*sys.argv[2:])
except Exception as error:
    sys.exit("ERROR: %s" % error)
ended = (BackupInfo.FAILED, *BackupInfo.STATUS_COPY_DONE)
json.dump({"backups": [describe(*each) for each in sorted(found.items()) if each[1].status in ended], "wal": list(wal)}, sys.stdout)
