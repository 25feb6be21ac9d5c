#!/bin/sh
# Requests a switchover from Patroni and reads its members' state, by their REST API. Runs on the node of the current primary. Each API is an
# address such as http://10.42.0.9:8008. The requests contain no secret, so the server certificate is not verified.
#
#   sh patroni.sh switchover NAME API CANDIDATE API   requests a switchover from the primary NAME to CANDIDATE
#   sh patroni.sh moved NAME API CANDIDATE API        exit 0 if CANDIDATE is the primary and NAME is not
#   sh patroni.sh return UID NAME API                 waits until NAME is healthy, in whichever role; exit 0 if its pod is gone
#   sh patroni.sh serves UID NAME API                 exit 0 if NAME is healthy or its pod is gone
#
# Prints what was done or seen. Sources: patroni.readthedocs.io, Patroni REST API.
set -eu
scripts=$(cd "$(dirname "$0")" && pwd)
. "$scripts/manager.sh"

# Patroni's own timeout is 20 s.
switch_seconds=22

require_curl Patroni

health() {
    seen=$(status "$2/health")
    echo "$1: its Patroni answers $seen at /health"
    [ "$seen" = 200 ]
}

case $1 in
    switchover)
        answer=$(curl -sSk -m "$switch_seconds" -w '\n%{http_code}' -H 'Content-Type: application/json' \
            -d "{\"leader\": \"$2\", \"candidate\": \"$4\"}" "$3/switchover" 2>&1) || {
            echo "$2: its Patroni does not answer: $answer" >&2
            exit 1
        }
        code=${answer##*
}
        output=${answer%
*}
        if [ "$code" != 200 ]; then
            [ "$code" != 401 ] || output="$output (its REST API requires a password, restapi.authentication, which Muster does not send)"
            echo "$2: its Patroni refuses with HTTP $code: $output" >&2
            exit 1
        fi
        echo "$2: its Patroni says: $output"
        ;;
    moved)
        former=$(status "$3/primary")
        present=$(status "$5/primary")
        echo "HTTP status of /primary: $4 $present, $2 $former"
        [ "$present" = 200 ] && [ "$former" != 200 ]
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
