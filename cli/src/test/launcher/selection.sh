# Sourced by verify: the list of stages, and which of them the command line selects. Stage NAME is the function stage_NAME.
# shellcheck disable=SC2034,SC2154 # verify shares its variables

# Name; the run that it belongs to (a cluster stage belongs to the full run); minutes on two cores; the tag of its Java tests; text;
# its lane (see schedule.sh); the programs that only it needs.
stage_table='lint|quick|1||shellcheck; every tag of a test has a stage|java|
build|quick|5||compile with Error Prone and NullAway; format||
unit|quick|11||Java tests without servers|java|
contracts|quick|3|contract|contracts of stores and sites on real servers|lab|
smoke|quick|2||for each store a short drill and kill -9; Ctrl-C|lab|
launcher|quick|1||the launcher, and verify itself|lab|
servers|full|39|servers|Java tests on real servers|java|patroni
backups|full|6|backups|backup verify on real backups of every tool|java|bwrap pgbackrest barman etcdctl zstd lz4 xz bzip2
s3|full|2|s3|backup verify on barman-cloud, with SeaweedFS|java|bwrap barman-cloud-restore
users|full|4||secrets; what other users can reach of a lab|lab|
commands|full|5||commands on a lab that changes|lab|
recovery|full|11||kill -9 at every step, signals, two runs at once|lab|
catalog|full|37||every drill for the lab once, with shortened times|lab|
tutorials|full|5||the commands of the tutorials, as printed|lab|python3
programs|full|27||each bug planted in a program of nodes is named|lab|
cluster|cluster|67|cluster|tests on a K3s cluster|cluster|
lab-k3s|cluster|6||a lab with one K3s server|cluster|systemd-nspawn debootstrap
hosts|full|14|hosts|runbooks on Debian hosts under systemd|cluster|systemd-nspawn debootstrap bwrap
installations|cluster|34|installation|recoveries and runbooks on both kinds of K3s setup|cluster1|
install|full|6||first start of a clean copy; installing packages|cluster1|
package|full|14||archive, .deb and clone on a Debian without Java|cluster1|debootstrap git
catalog-k3s|cluster|18||every drill for a cluster once; a part of catalog||
drills|full|7||sample drills at full length, tour, exam, practice||
dashboards|full|1|drills|every panel on the metrics of the sample drills||
pages|full|2|pages|the pages of those runs agree, and fit a browser||chromium'

# stage_field NAME minutes|text|lane|needs: prints that column of the stage. A cluster that the environment names is the only one, so it has one lane.
stage_field() {
    echo "$stage_table" | sed "${cluster_named:+s/|cluster1|/|cluster|/}" |
        awk -F '|' -v name="$1" -v field="$2" '$1 == name { print field == "minutes" ? $3 : field == "text" ? $5 : field == "lane" ? $6 : $7 }'
}

# stages_of RUN...: prints the names of the stages of these runs, in their order.
stages_of() {
    echo "$stage_table" | awk -F '|' -v runs=" $* " 'index(runs, " " $2 " ") { printf "%s ", $1 }'
}

# stage_tags: prints each tag that a stage runs, on a line of its own.
stage_tags() { echo "$stage_table" | awk -F '|' '$4 { print $4 }'; }

# among WORD LIST: exit 0 if the list, whose words are separated by spaces, has the word.
among() {
    case " $2 " in *" $1 "*) return 0 ;; *) return 1 ;; esac
}

print_stages() {
    echo "$stage_table" | awk -F '|' -v runs=" $* " 'index(runs, " " $2 " ") { printf "  %-13s %2d min  %s\n", $1, $3, $5 }'
}

print_help() {
    cat <<END
usage: ./verify [--full | --failed | --k3s | STAGE...] [--no-cluster]
                [--install | --no-install]

  --full        Run all stages.
  --failed      Repeat the stages that failed, or that did not end.
  --k3s         Run the stages for a cluster on your own K3s servers, and
                write a result without addresses or secrets.
  STAGE...      Run these stages. Builds first if a source is newer.
  --no-cluster  Leave out what needs a K3s cluster. Otherwise, a missing
                cluster is a failure.
  --install     Install missing packages without asking.
  --no-install  Never install packages.

./verify runs these stages (about that many minutes on two cores); several
run at once, except those that measure time:
$(print_stages quick)

./verify --full adds:
$(print_stages full cluster)

MUSTER_TEST_KUBECONFIG, MUSTER_TEST_CONTEXT, MUSTER_TEST_SSH_CONFIG and
MUSTER_TEST_NODE name a cluster of three servers that the tests may break.
Without them, the tests start the rig in drills/kubernetes/src/test/rig.

Exit codes: 0 all passed, 1 a test failed or was skipped, 3 could not start,
64 usage.
END
}

refuse_usage() {
    printf 'verify: %s\n        next: ./verify --help\n' "$1" >&2
    exit 64
}

# select_stages WORD...: sets stages, installing and with_cluster from the command line, or exits.
select_stages() {
    installing=ask with_cluster=yes group='' named=''
    all_stages=$(stages_of quick full cluster)
    for word; do
        case $word in
            --install) installing=yes ;;
            --no-install) installing=no ;;
            --full | --failed | --k3s)
                [ "${group:-$word}" = "$word" ] || refuse_usage "give either $group or $word"
                group=$word
                ;;
            --no-cluster) with_cluster=no ;;
            -h | --help) print_help && exit 0 ;;
            *)
                case $word in '' | *[!a-z0-9-]*) false ;; *) among "$word" "$all_stages" ;; esac ||
                    refuse_usage "no stage or option \"$(printf %s "$word" | tr -d '[:cntrl:]')\""
                named="$named $word"
                ;;
        esac
    done
    [ -z "$group" ] || [ -z "$named" ] || refuse_usage "$group chooses the stages; give either $group or names"
    if among catalog "$named" && [ -z "${MUSTER_VERIFY_BUILT:-}" ]; then named="$named catalog-k3s"; fi
    case $group in
        --full) named=$all_stages ;;
        --failed)
            for word in $all_stages; do ! grep -qsx open "$results/$word" || named="$named $word"; done
            [ -n "$named" ] || refuse_usage "no stage has failed"
            ;;
        --k3s)
            [ -n "$cluster_named" ] || refuse_usage "--k3s needs MUSTER_TEST_KUBECONFIG and MUSTER_TEST_SSH_CONFIG"
            for word in $(stages_of cluster); do
                [ "$word" = lab-k3s ] && [ -z "${MUSTER_TEST_K3S:-}" ] || named="$named $word"
            done
            ;;
    esac
    [ -n "$named" ] || named=$(stages_of quick)
    [ "$named" = ' lint' ] || [ -n "${MUSTER_VERIFY_BUILT:-}" ] || build_is_current || named="build $named"
    if among dashboards "$named" && ! metrics_are_current; then named="drills $named"; fi
    stages='' left_out=''
    for word in $all_stages; do
        if among "$word" "$named" && { [ "$with_cluster" = yes ] || ! among "$word" "$(stages_of cluster)"; }; then
            stages="$stages $word"
        else
            left_out="$left_out $word"
        fi
    done
    case $stages in '' | ' build') among build "$*" || refuse_usage "--no-cluster leaves none of these stages" ;; esac
}

# print_left_out: says how much this run has left to the full one.
print_left_out() {
    [ -n "$left_out" ] || return 0
    [ -z "${MUSTER_VERIFY_BUILT:-}" ] || return 0
    # shellcheck disable=SC2086 # the names are to be split
    set -- $left_out
    echo "left to ./verify --full: $# stages, with $(unrun_classes) Java test classes:$left_out" | fold -s -w 80
}
