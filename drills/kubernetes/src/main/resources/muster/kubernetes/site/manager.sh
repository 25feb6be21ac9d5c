# Functions for the scripts of PostgreSQL managers (patroni.sh, cnpg.sh). After a switchover, a manager restarts the former primary by itself;
# these functions wait for that. The sourcing script defines health NAME API, which prints a server's health and exits with 0 if it is ready.

export LC_ALL=C
ask_seconds=3
return_seconds=45

# require_curl WHO: exits with 1 if this node has no curl.
require_curl() {
    command -v curl >/dev/null && return 0
    echo "this node has no curl, which Muster needs to call $1" >&2
    exit 1
}

# status URL: prints the HTTP status of a health check; 000 if there is no response.
status() {
    curl -sk -o /dev/null -m "$ask_seconds" -w '%{http_code}' "$1" || :
}

# serves UID NAME API: exit 0 if the server is ready or its pod is gone.
serves() {
    if [ ! -d "/var/lib/kubelet/pods/$1" ]; then
        echo "$2: the pod $1 is gone from this node: its manager replaces it"
        return 0
    fi
    health "$2" "$3"
}

# await_serving UID NAME API: waits until serves succeeds; exits with 1 after 45 s.
await_serving() {
    waited=0
    until serves "$1" "$2" "$3" >/dev/null; do
        if [ "$waited" -ge "$return_seconds" ]; then
            serves "$1" "$2" "$3" >&2
            exit 1
        fi
        waited=$((waited + 1))
        sleep 1
    done
    serves "$1" "$2" "$3"
}
