#!/bin/sh
# Reads the roles and health of CloudNativePG instances from the status port of their instance managers. Runs on the node of the current
# primary. Each API is an address such as https://10.42.0.9:8000. The requests contain no secret, so the server certificate is not verified.
# The script is read-only: no node has the credentials to request changes.
#
#   sh cnpg.sh is-primary NAME API            exit 0 if NAME reports that it is the primary
#   sh cnpg.sh moved NAME API CANDIDATE API   exit 0 if CANDIDATE reports that it is the primary, and NAME does not
#   sh cnpg.sh return UID NAME API            waits until NAME is ready, in whichever role; exit 0 if its pod is gone
#   sh cnpg.sh serves UID NAME API            exit 0 if NAME is ready or its pod is gone
#
# Prints what was seen. Sources: cloudnative-pg.io/documentation, instance manager.
set -eu
scripts=$(cd "$(dirname "$0")" && pwd)
. "$scripts/manager.sh"

require_curl CloudNativePG

# role API: prints primary, standby or unknown, as reported by the instance.
role() {
    case $(curl -sk -m "$ask_seconds" "$1/pg/status" || :) in
        *'"isPrimary":true'*) echo primary ;;
        *'"isPrimary":false'*) echo standby ;;
        *) echo unknown ;;
    esac
}

health() {
    seen=$(status "$2/readyz")
    echo "$1: its instance manager answers $seen at /readyz"
    [ "$seen" = 200 ]
}

case $1 in
    is-primary)
        response=$(role "$3")
        if [ "$response" != primary ]; then
            echo "$2: its instance manager reports the role $response" >&2
            exit 1
        fi
        echo "$2 says that it is the primary"
        ;;
    moved)
        former=$(role "$3")
        present=$(role "$5")
        echo "reported roles: $4 $present, $2 $former"
        [ "$present" = primary ] && [ "$former" != primary ]
        ;;
    return)
        await_serving "$2" "$3" "$4"
        ;;
    serves)
        serves "$2" "$3" "$4"
        ;;
    *)
        echo "unknown verb: $1" >&2
        exit 64
        ;;
esac
