#!/bin/sh
# "all" evaluates the checks in single quotes.
# shellcheck disable=SC2016
# Runs every shipped drill of one kind of site once, in the lab with shortened times: catalog.sh TREE lab|cluster UNTESTED [DRILL...], where TREE is a built copy,
# and UNTESTED the file in which to record what cannot be tested here. Prints the failed checks, then "launcher: N passed, N failed".
#
# The cluster is the one that MUSTER_TEST_KUBECONFIG, MUSTER_TEST_CONTEXT, MUSTER_TEST_SSH_CONFIG and MUSTER_TEST_NODE name, with the manifests applied.
# MUSTER_TEST_PATRONI and MUSTER_TEST_CNPG name a PostgreSQL cluster of that manager on it, as NAMESPACE/NAME, with PGUSER and PGPASSWORD.
# With MUSTER_TEST_SHARE=I/N, it runs the Ith of every N drills. MUSTER_KEEP_RUNS names a folder that gets a copy of the runs.
set -u
tree=$1 kind=$2 untested=$3
shift 3
here=$(cd -- "${0%/*}" && pwd) || exit 1
scratch=$(mktemp -d "${TMPDIR:-/tmp}/muster catalog.XXXXXX") || exit 1
export MUSTER_STATE_HOME="$scratch/a state"
muster="$tree/muster"
trap '"$muster" heal >/dev/null 2>&1; "$muster" lab down >/dev/null 2>&1; chmod -R u+w "$scratch"; rm -rf "$scratch"' EXIT
trap 'exit 143' TERM INT HUP
. "$here/checks.sh"
. "$here/verdicts.sh"
unset MUSTER_INSIDE_LAB

muster() { run "$muster" "$@"; }
succeeds() { muster "$@" && ended 0; }

# kind_of DRILL: prints what the drill needs, as Muster reads it: lab, nodes, k3s, applications, patroni or cloudnative-pg.
kind_of() {
    case $("$muster" drills show "$1" -o json | tr -d ' \n') in
        *'"cloudnative-pg"'*'"needs":"manager"'*) echo cloudnative-pg ;;
        *'"needs":"manager"'*) echo patroni ;;
        # ApplicationsOnClusterTest runs these, with applications to hit.
        *'"teaches":["applications"'*) echo applications ;;
        *'"needs":"k3s'*) echo k3s ;;
        *'"store":"nodes"'* | *'"store":"raft-nodes"'*) echo nodes ;;
        *) echo lab ;;
    esac
}

# drill NAME WORD...: runs the drill once the site is ready for it, and checks its report.
drill() {
    name=$1 began=$(date +%s)
    shift
    # The times of a K3s drill follow from the timers of Kubernetes, and an API server needs its whole last step to catch up.
    if [ "$kind" = lab ]; then
        shorten "$tree/drills/catalog/$name.yaml" "$scratch" 5
    else
        cp "$tree/drills/catalog/$name.yaml" "$scratch"
    fi
    within 180 succeeds plan "$scratch/$name.yaml" ${on_site:+"$on_site"} "$@"
    muster run "$scratch/$name.yaml" ${on_site:+"$on_site"} --confirm "$site" "$@"
    check "the drill $name loses nothing, has its effect, and is recovered" ran_soundly "$name"
    echo "$name: exit $code after $(($(date +%s) - began)) s"
    # One drill that fails must not refuse all others.
    [ "$code" != 4 ] || muster heal
}

# program_drill NAME: runs a drill on Muster's reference nodes. One that is undecided is repeated later, without the lab's servers beside it.
undecided=''
program_drill() {
    muster run "$1"
    if [ "$code" = 2 ]; then
        undecided="$undecided $1"
    else
        check "the reference nodes pass the drill $1" ended 0
    fi
    [ "$code" != 4 ] || muster heal
}

# managed_drill NAME VARIABLE CLUSTER: runs a drill that needs a PostgreSQL manager, if the variable names its cluster.
managed_drill() {
    if [ -n "$3" ]; then
        drill "$1" --statefulset "$3"
    else
        untestable "the drill $1" "$2 names no cluster of its PostgreSQL manager"
    fi
}

if [ "$kind" = lab ]; then
    site=lab on_site=''
    muster lab up --postgres 2 --nodes 5 --clocks --disk-limit 512M
    check "the lab for the catalog comes up" ended 0
else
    site=drilled on_site=--site=drilled
    check "the cluster becomes a site" all 'within 120 succeeds site add "$site" --kubeconfig "$MUSTER_TEST_KUBECONFIG" \
        --context "${MUSTER_TEST_CONTEXT:-default}" --ssh "$MUSTER_TEST_SSH_CONFIG"' 'succeeds site allow "$site"'
    run ssh -n -F "$MUSTER_TEST_SSH_CONFIG" "${MUSTER_TEST_NODE:-n1}" k3s etcd-snapshot save
    check "a server saves the snapshot that a quorum loss needs" ended 0
fi

if [ "$failed" = 0 ]; then
    [ "$#" -gt 0 ] || set -- "$tree"/drills/catalog/*.yaml
    share=${MUSTER_TEST_SHARE:-1/1} turn=0
    for each; do
        turn=$((turn % ${share#*/} + 1))
        [ "$turn" = "${share%/*}" ] || continue
        each=$(basename "$each" .yaml)
        case $kind,$(kind_of "$each") in
            cluster,patroni) managed_drill "$each" MUSTER_TEST_PATRONI "${MUSTER_TEST_PATRONI:-}" ;;
            cluster,cloudnative-pg) managed_drill "$each" MUSTER_TEST_CNPG "${MUSTER_TEST_CNPG:-}" ;;
            lab,nodes) program_drill "$each" ;;
            cluster,k3s | lab,lab) drill "$each" ;;
        esac
    done
    check "the $kind is healthy after its drills" within 180 succeeds status ${on_site:+"$on_site"}
fi

[ -z "$undecided" ] || muster lab down
for each in $undecided; do
    echo "$each was undecided, and is repeated alone"
    muster run "$each"
    check "the reference nodes pass the drill $each alone" ended 0
done

if [ -n "${MUSTER_KEEP_RUNS:-}" ]; then
    mkdir -p "$MUSTER_KEEP_RUNS" && cp -R "$MUSTER_STATE_HOME"/runs/. "$MUSTER_KEEP_RUNS"
fi

echo "launcher: $passed passed, $failed failed"
[ "$failed" = 0 ]
