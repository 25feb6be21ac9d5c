# gRPC calls to the etcd members of a K3s cluster. To be sourced after $certificates is set to the directory of etcd's certificates. Needs a curl
# with HTTP/2 and writes no file, because a node with a full disk must be able to recover. Message format: etcd-io/etcd, api/etcdserverpb/rpc.proto.

# Splits curl's output, one byte per line: prints the call's headers and trailers on the first line, then the message.
split_response() {
    awk '
        { byte[n++] = $1 }
        function print_text(from, to,  i) {
            for (i = from; i < to; i++) if (byte[i] == 10) printf "; "; else if (byte[i] > 31) printf "%c", byte[i]
        }
        END {
            for (head = 0; head < n; head++)
                if (byte[head] == 13 && byte[head + 1] == 10 && byte[head + 2] == 13 && byte[head + 3] == 10) { head += 4; break }
            size = 0
            if (n - head >= 5 && byte[head] == 0)
                size = 5 + ((byte[head + 1] * 256 + byte[head + 2]) * 256 + byte[head + 3]) * 256 + byte[head + 4]
            print_text(0, head); print_text(head + size, n); print ""
            for (i = head + 5; i < head + size && i < n; i++) print byte[i]
        }'
}

# rpc ADDRESS METHOD [MESSAGE]: MESSAGE is in octal escapes of printf. Sets $answer to the response, one byte per line as a decimal number. If
# the call fails, returns 1 and sets $response to the reason.
rpc() {
    answer=$(printf "\\000\\000\\000\\000\\$(printf %03o $((${#3} / 4)))$3" |
        curl --silent --show-error --max-time "${limit:-5}" --cacert "$certificates/server-ca.crt" \
            --cert "$certificates/client.crt" --key "$certificates/client.key" --http2 --dump-header - \
            --output - --data-binary @- --header 'content-type: application/grpc' --header 'te: trailers' \
            "https://$1:2379/etcdserverpb.$2" 2>&1 | od -An -v -tu1 -w1 | split_response)
    response=${answer%%"$newline"*}
    answer=${answer#"$response"}
    case "; $response" in
        *'; grpc-status: 0;'*) return 0 ;;
    esac
    response=$(printf '%s\n' "${response:-no answer}" | sed 's/.*; grpc-message: //; s/.*curl: /curl: /; s/; .*//')
    return 1
}
newline='
'

# decode_members: prints the members in $answer, one per line: the member id in octal escapes as received, true if it is a learner, its name or -, and its
# peer URL.
decode_members() {
    printf '%s\n' "$answer" | awk '
        NF { byte[n++] = $1 }
        function number(  v, s, b) {
            v = 0; s = 1; raw = ""
            do { b = byte[at++]; raw = raw sprintf("\\%03o", b); v += b % 128 * s; s *= 128 } while (b >= 128)
            return v
        }
        function text(length_bytes,  t) {
            t = ""
            while (length_bytes-- > 0) t = t sprintf("%c", byte[at++])
            return t
        }
        function member(end,  tag, size) {
            id = ""; learner = "false"; name = "-"; peer = "-"
            while (at < end) {
                tag = number()
                if (tag == 8) { number(); id = raw }
                else if (tag == 40) { if (number()) learner = "true" }
                else if (tag % 8 == 2) {
                    size = number()
                    if (tag == 18 && size > 0) name = text(size)
                    else if (tag == 26) peer = text(size)
                    else at += size
                }
                else number()
            }
            print id, learner, name, peer
        }
        END {
            at = 0
            while (at < n) {
                tag = number()
                if (tag % 8 != 2) { number(); continue }
                size = number()
                if (tag == 18) member(at + size)
                else at += size
            }
        }'
}

# hex ESCAPES: prints a member id as etcd prints it.
hex() {
    value=0 shift_bits=0 rest=$1
    while [ -n "$rest" ]; do
        escape=${rest%"${rest#????}"}
        rest=${rest#????}
        octet=$((0${escape#?}))
        value=$((value | (octet & 127) << shift_bits))
        shift_bits=$((shift_bits + 7))
    done
    printf '%x\n' "$value"
}
