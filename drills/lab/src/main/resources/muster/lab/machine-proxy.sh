#!/bin/sh
# Connects the lab's client to the network of this machine, where Prometheus, a Pushgateway or a trace collector may listen. Runs in that network,
# once per connection, which is its standard input and output.
#
# An HTTP proxy (RFC 9112, 3.2.2 and 3.2.3; RFC 9110, 9.3.6) for one request or one tunnel per connection, with two additional methods:
#   DIAL tcp|udp/HOST/PORT          answers "connected" only after it has connected, or else the error; then a tunnel for a few seconds
#   LISTEN ADDRESS PORT SOCKET      forwards connections to that address to relays/SOCKET until this connection closes
#
# Always exits with 0: after another status, the calling socat discards output that it has not forwarded yet.
set -eu
trap 'exit 0' TERM
cd "${0%/*}"
carriage_return=$(printf '\r')
read -r line
line=${line%"$carriage_return"}
method=${line%% *}
target=${line#* }
target=${target%% *}

# split_target TARGET DEFAULT-PORT: sets host and port.
split_target() {
    host=${1%:*} port=${1##*:}
    [ "$host" != "$1" ] || port=$2
}

fail() {
    printf 'HTTP/1.1 502 Bad Gateway\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n%s\n' "$1"
    exit 0
}

case $method in
    LISTEN)
        address=$target
        rest=${line#* * }
        port=${rest%% *} socket=${rest#* }
        log=relays/$socket.log
        socat -d -d -lf "$log" "TCP-LISTEN:$port,bind=$address,fork,reuseaddr" "UNIX-CONNECT:relays/$socket" </dev/null >/dev/null 2>&1 &
        relay=$!
        trap 'kill "$relay" 2>/dev/null || :; rm -f "$log"' EXIT
        until grep -q 'listening on' "$log" 2>/dev/null; do
            if ! kill -0 "$relay" 2>/dev/null; then
                sed -n 's/.* E //p' "$log" | tail -n 1
                exit 0
            fi
            sleep 0.01
        done
        echo listening
        cat >/dev/null
        ;;
    DIAL)
        # shellcheck disable=SC2016 # bash expands it
        case $target in tcp/* | udp/*) LC_ALL=C timeout 5 bash -c 'exec 3<>"/dev/$0" && echo connected && exec socat - FD:3 2>/dev/null' "$target" 2>&1 || : ;; esac
        ;;
    CONNECT)
        while read -r header && [ "$header" != "$carriage_return" ] && [ -n "$header" ]; do :; done
        split_target "$target" 443
        printf 'HTTP/1.1 200 Connection Established\r\n\r\n'
        exec socat - "TCP:$host:$port,connect-timeout=5" 2>/dev/null
        ;;
    *)
        case $target in http://*) ;; *) fail "not an address of HTTP" ;; esac
        authority=${target#http://}
        split_target "${authority%%/*}" 80
        # Closes the connection after one request, because the client's next request could be for another host.
        (printf '%s\r\nConnection: close\r\n' "$line" && exec cat) | {
            socat -t 10 - "TCP:$host:$port,connect-timeout=5" 2>/dev/null || (fail "$host:$port does not answer") || :
            # Kills its whole process group: cat would otherwise wait for the client.
            kill 0
        }
        ;;
esac
