#!/bin/sh
# Cordons a K3s node, and lifts that cordon, with the credentials that are on the node. Runs there as root.
#
#   sh cordon.sh NODE PROGRAM DATA-DIR VERB
#
#   check        exit 0 if the node is schedulable and may change its own object, else 4; changes nothing
#   cordon       cordons it, and marks the cordon as Muster's in the same request
#   cordoned     exit 0 if it has that cordon
#   uncordon     lifts the cordon only if it has the mark. Fails while the API is away, so the recovery timer repeats it
#   uncordoned   exit 0 if the mark is gone
set -eu
node=$1 program=$2 data=$3 verb=$4
mark='muster-cordon'

# An agent has only the last of these. A kubelet may change its own node.
for credentials in "$data/server/cred/admin.kubeconfig" /etc/rancher/k3s/k3s.yaml "$data/agent/kubelet.kubeconfig"; do
    [ ! -r "$credentials" ] || break
done

kubectl() {
    "$program" kubectl --kubeconfig "$credentials" --cache-dir '' --request-timeout 8s "$@"
}

# change JSON-VALUE-OF-THE-MARK UNSCHEDULABLE [OPTION]
change() {
    kubectl patch node "$node" --type merge ${3:+"$3"} \
        --patch "{\"metadata\":{\"annotations\":{\"$mark\":$1}},\"spec\":{\"unschedulable\":$2}}" >/dev/null
}

refuse() {
    echo "$node: $1"
    exit 4
}

state=$(kubectl get node "$node" --output "jsonpath={.spec.unschedulable},{.metadata.annotations.$mark}") ||
    refuse "cannot read its own object with $credentials"

case $verb,$state in
    check,true,* | cordon,true,*) refuse "is cordoned already" ;;
    check,*) change null null --dry-run=server || refuse "could not lift a cordon by itself with $credentials" ;;
    cordon,*) change '"drill"' true ;;
    cordoned,true,drill) echo "$node is cordoned" ;;
    cordoned,*) refuse "is not cordoned" ;;
    uncordon,*,drill) change null null ;;
    uncordon,*) ;;
    uncordoned,*,drill) refuse "is still cordoned" ;;
    uncordoned,true,) echo "$node was cordoned by somebody else, and stays so" ;;
    uncordoned,*) echo "$node is schedulable" ;;
    *)
        echo "unknown verb: $verb" >&2
        exit 64
        ;;
esac
