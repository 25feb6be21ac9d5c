# Sourced by verify: the stages on a K3s cluster, which is the one named by environment variables, or else a local practice cluster. That one is
# started for each stage if necessary, and then taken down again.
# shellcheck disable=SC2154 # verify shares its variables

practice=${MUSTER_TEST_RIG:-$home/drills/kubernetes/src/test/rig/rig}
practice_state=${RIG:-/var/tmp/muster-rig}
cluster_started='' cluster_locked=''
# Not empty if the environment names a cluster.
cluster_named=${MUSTER_TEST_KUBECONFIG:-}${MUSTER_TEST_SSH_CONFIG:-}

no_cluster() {
    fail 1 "the stage $stage has no K3s cluster: $1. To run without one, add --no-cluster"
    return 1
}

# find_practice_cluster: exit 0 if this machine can run it; otherwise counts a failure.
find_practice_cluster() {
    if ! [ -x "$practice" ]; then
        no_cluster "none is named by MUSTER_TEST_KUBECONFIG, MUSTER_TEST_SSH_CONFIG and MUSTER_TEST_NODE"
    elif ! is_root; then
        no_cluster "the practice cluster needs root"
    elif ! [ -x "$practice_state/k3s" ] && ! command -v go >/dev/null; then
        no_cluster "the practice cluster needs Go to be built once"
    fi
}

practice_is_on() { "$practice" status 2>/dev/null | grep -q ' on$'; }

# enter_cluster [FORM]: exports the variables that name a running cluster; without one, counts a failure and fails. With FORM, or with the
# variable RIG_INSTALL, the practice cluster is installed anew in that form.
enter_cluster() {
    if [ -n "$cluster_named" ]; then
        [ -n "${MUSTER_TEST_KUBECONFIG:-}" ] && [ -n "${MUSTER_TEST_SSH_CONFIG:-}" ] ||
            no_cluster "name both MUSTER_TEST_KUBECONFIG and MUSTER_TEST_SSH_CONFIG" || return 1
        export MUSTER_TEST_CONTEXT="${MUSTER_TEST_CONTEXT:-default}" MUSTER_TEST_NODE="${MUSTER_TEST_NODE:-n1}"
        echo "the cluster of $MUSTER_TEST_KUBECONFIG, as the environment says"
        return 0
    fi
    find_practice_cluster || return 1
    # Each lane has its own practice cluster. A stage that runs alone takes the first.
    lane=$(stage_field "$stage" lane)
    export RIG_NUMBER="${lane#cluster}"
    cluster_state=$practice_state${RIG_NUMBER:+/$RIG_NUMBER} cluster_log=$target/cluster$RIG_NUMBER.log
    mkdir -p "$cluster_state" && exec 6>"$cluster_state/verify.lock"
    flock -n 6 || { echo "waiting for another verify, which uses the practice cluster" && flock 6; }
    cluster_locked=yes
    form=${1:-${RIG_INSTALL:-}}
    if ! practice_is_on; then
        cluster_started=yes
        [ -z "$form" ] || "$practice" wipe
    elif [ -n "$form" ]; then
        no_cluster "the practice cluster is in use, and must be installed anew; stop it with '$practice down'" || return 1
    fi
    echo "the practice cluster${form:+, installed by $form} (log: $cluster_log)"
    if ! env ${form:+RIG_INSTALL="$form"} timeout 1800 "$practice" up </dev/null 6>&- >"$cluster_log" 2>&1; then
        no_cluster "the practice cluster does not start: $(tail -n 1 "$cluster_log")"
        leave_cluster
        return 1
    fi
    export MUSTER_TEST_KUBECONFIG="$cluster_state/kubeconfig" MUSTER_TEST_CONTEXT=default
    export MUSTER_TEST_SSH_CONFIG="$cluster_state/ssh_config" MUSTER_TEST_NODE=n1
}

# leave_cluster: takes the practice cluster down if enter_cluster started it, and releases its lock.
leave_cluster() {
    [ -z "$cluster_started" ] || "$practice" down </dev/null >>"$cluster_log" 2>&1
    [ -z "$cluster_locked" ] || flock -u 6
    cluster_started='' cluster_locked=''
}

# on_cluster SCRIPT WORD...: runs a script of cli/bench on the cluster.
on_cluster() {
    bench_script=$1
    shift
    sh "$home/cli/bench/$bench_script" --kubeconfig "$MUSTER_TEST_KUBECONFIG" --context "${MUSTER_TEST_CONTEXT:-default}" \
        --ssh "$MUSTER_TEST_SSH_CONFIG" "$@"
}

stage_cluster() {
    enter_cluster || return 0
    MUSTER_KEEP_RUNS=$(kept_runs) && export MUSTER_KEEP_RUNS
    java_tests cluster 'cluster & !installation' -Dtest="$(tagged cluster "$home")"
    unset MUSTER_KEEP_RUNS
    require_reports "$home" cluster cluster installation
    count "Muster killed in the middle of a drill on a cluster leaves nothing" on_cluster cluster.sh --first 10 --cuts 1 --only cuts
    count "Muster killed in the middle of a drill of PostgreSQL in pods leaves nothing" on_cluster pods.sh --cuts 2 --first 5
    count "the rows that are named in pods are those that would be thrown away" on_cluster pod-rows.sh --loads 1
    count "a cluster that is not a site comes back from the permanent loss of two servers" on_cluster recoveries.sh --only permanent
    leave_cluster
}

# K3s's settings stand in config.yaml, or, after its install script, in the unit. A named cluster has the one form that it has.
stage_installations() {
    forms='config script'
    [ -z "$cluster_named" ] || forms=named
    for installed in $forms; do
        enter_cluster "$installed" || return 0
        java_tests "installed-$installed" installation -Dtest="$(tagged installation "$home")"
        require_reports "$home" "installed-$installed" installation
        leave_cluster
    done
}

# write_k3s_result: writes what a bug report needs. The message of a failure can hold anything, so only the names of failed tests are kept.
write_k3s_result() {
    {
        echo "Muster at $(commit_suffix | tr -d +), $(date -u +%F), on $(uname -sm)"
        echo "K3s $(ssh -n -F "${MUSTER_TEST_SSH_CONFIG:-none}" "${MUSTER_TEST_NODE:-n1}" k3s --version 2>/dev/null |
            grep -o -m 1 'v1\.[0-9]*\.[0-9]*[-a-z0-9]*+k3s[0-9]*' || echo 'of an unknown version')"
        cat "$scratch/summary"
        [ "$failed" = 0 ] || sed -n -e 's/^\(FAILED: [^:]*\).*/\1/p' -e 's/^\(    [A-Za-z0-9_]*\).*/\1/p' "$scratch/failures"
        sort -u "$untested" | sed 's/:.*//; s/^/not tested: /'
        echo "$passed passed, $failed failed"
    } >"$target/k3s-result.txt"
    echo "to attach to a bug report: $target/k3s-result.txt"
}
