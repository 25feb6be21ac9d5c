# Sourced by verify: runs the selected stages, and records the time and the numbers of each.
# shellcheck disable=SC2154 # verify shares its variables

# The stage that runs in the background, and its process.
background_stage='' background_process=''
build_broken=''

# minutes SINCE: prints the time since that many seconds after the epoch, as minutes:seconds.
minutes() {
    elapsed=$(($(date +%s) - $1))
    printf '%d:%02d' $((elapsed / 60)) $((elapsed % 60))
}

# may_overlap STAGE OTHER: exit 0 if the first stage may run while the second does. The build leaves a core idle for a while, and tests on servers
# mostly wait. None of these depends on a quiet machine.
may_overlap() {
    case $1:$2 in
        lint:build | unit:contracts | unit:smoke | unit:launcher) return 0 ;;
        *) return 1 ;;
    esac
}

run_stage() {
    echo "== $stage: $(stage_field "$stage" text)"
    stage_began=$(date +%s) passed_before=$passed failed_before=$failed
    "stage_$(echo "$stage" | tr - _)"
    printf '%-14s %6s min %5d passed %3d failed\n' "$stage" "$(minutes "$stage_began")" $((passed - passed_before)) $((failed - failed_before)) \
        >>"$scratch/summary"
}

# A second verify has its own counters and temporary files. It must not build, even if a source changes meanwhile.
start_in_background() {
    echo "== $stage starts in the background"
    MUSTER_VERIFY_RESET='' MUSTER_VERIFY_BUILT=yes "$home/verify" --no-install "$stage" >"$scratch/background" 2>&1 &
    background_stage=$stage background_process=$!
}

# join_background: waits for the stage in the background, prints its output, and adds its result.
join_background() {
    [ -n "$background_process" ] || return 0
    wait "$background_process"
    background_process=''
    sed '/^== Result/,$d' "$scratch/background"
    sed '1,/^== Result/d' "$scratch/background" >"$scratch/result"
    sum=$(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$scratch/result")
    if [ -z "$sum" ]; then
        fail 1 "the stage $background_stage ended early"
        return
    fi
    passed=$((passed + ${sum% *})) failed=$((failed + ${sum#* }))
    head -n 1 "$scratch/result" >>"$scratch/summary"
    sed '1d; /^left to /,$d' "$scratch/result" >>"$scratch/failures"
    reports_of "$home" "$background_stage" >>"$scratch/all reports"
}

leave_background() {
    [ -z "$background_process" ] || { kill "$background_process" && wait "$background_process"; }
}

run_stages() {
    # shellcheck disable=SC2086 # the names are to be split
    set -- $stages
    for stage; do
        shift
        may_overlap "$background_stage" "$stage" || join_background
        if [ -n "$build_broken" ]; then
            count "the stage $stage, which needs a build" false
        elif may_overlap "$stage" "${1:-}"; then
            start_in_background
        else
            run_stage
        fi
    done
    join_background
}
