# Sourced by verify: runs the selected stages, and records the time and the numbers of each. The stages of one lane run in turn, and the lanes
# beside each other, because most stages wait for timers. A stage without a lane runs alone: the build first, the others last.
# shellcheck disable=SC2154 # verify shares its variables

# The stages that run in the background, each as STAGE:PID.
running=''
build_broken=''

# minutes SINCE: prints the time since that many seconds after the epoch, as minutes:seconds.
minutes() {
    elapsed=$(($(date +%s) - $1))
    printf '%d:%02d' $((elapsed / 60)) $((elapsed % 60))
}

run_stage() {
    echo "== $stage: $(stage_field "$stage" text)"
    stage_began=$(date +%s) passed_before=$passed failed_before=$failed
    "stage_$(echo "$stage" | tr - _)"
    printf '%-14s %6s min %5d passed %3d failed\n' "$stage" "$(minutes "$stage_began")" $((passed - passed_before)) $((failed - failed_before)) \
        >>"$scratch/summary"
    [ "$failed" != "$failed_before" ] || echo passed >"$results/$stage"
}

# A second verify has its own counters and temporary files. It must not build, even if a source changes meanwhile. Its own session lets one
# signal end all of its processes. Where Linux shares the processors among sessions, it also keeps a lane that computes from starving the others.
start_in_background() {
    echo "== $stage starts (log: $results/$stage.log)"
    MUSTER_VERIFY_RESET='' MUSTER_VERIFY_BUILT=yes setsid "$home/verify" --no-install "$stage" >"$results/$stage.log" 2>&1 &
    running="$running $stage:$!"
}

# add_result STAGE: prints the output of a stage that has ended in the background, and adds its result.
add_result() {
    sed '/^== Result/,$d' "$results/$1.log"
    sed '1,/^== Result/d' "$results/$1.log" >"$scratch/result"
    sum=$(sed -n '$s/^\([0-9]*\) passed, \([0-9]*\) failed$/\1 \2/p' "$scratch/result")
    if [ -z "$sum" ]; then
        fail 1 "the stage $1 ended early"
        return
    fi
    passed=$((passed + ${sum% *})) failed=$((failed + ${sum#* }))
    head -n 1 "$scratch/result" >>"$scratch/summary"
    grep '^repeated: ' "$scratch/result" >>"$scratch/repeated"
    sed -n 's/^could not be tested on this machine: //p' "$scratch/result" >>"$untested"
    grep -e '^FAILED: ' -e '^    ' "$scratch/result" >>"$scratch/failures"
    reports_of "$home" "$1" >>"$scratch/all reports"
    echo "== after $(minutes "$verify_began") min: $(wc -l <"$scratch/summary") of $(echo "$stages" | wc -w) stages, $failed failed"
}

collect_ended() {
    still=''
    for job in $running; do
        if kill -0 "${job#*:}" 2>/dev/null; then still="$still $job"; else add_result "${job%:*}"; fi
    done
    running=$still
}

leave_background() {
    for job in $running; do kill -TERM "-${job#*:}" 2>/dev/null; done
    for job in $running; do wait "${job#*:}"; done
}

# by_remaining_time: prints the waiting stages, beginning with the lane that has the most minutes left, so that all lanes end together.
by_remaining_time() {
    for stage in $waiting; do echo "$stage $(stage_field "$stage" minutes) $(stage_field "$stage" lane)"; done |
        awk '{ left[$3] += $2; names[$3] = names[$3] " " $1 } END { for (lane in left) print left[lane] names[lane] }' | sort -rn | cut -d ' ' -f 2-
}

# start_ready: starts the first waiting stage of each lane that is free. More stages than one beyond the processors end no sooner, and their
# servers time out.
start_ready() {
    busy='' later=''
    for job in $running; do busy="$busy $(stage_field "${job%:*}" lane)"; done
    for stage in $(by_remaining_time); do
        lane=$(stage_field "$stage" lane)
        if [ -z "$lane" ] || among "$lane" "$busy" || [ "$(echo "$running" | wc -w)" -gt "$(nproc)" ]; then
            later="$later $stage"
        else
            start_in_background
            busy="$busy $lane"
        fi
    done
    waiting=$later
}

print_plan() {
    echo "== Plan: up to $(($(nproc) + 1)) lanes run beside each other"
    for stage in $stages; do echo "$stage $(stage_field "$stage" lane)"; done |
        awk '{ lane = $2 ? $2 : "alone"; names[lane] = names[lane] " " $1 } END { for (lane in names) printf "  %-9s%s\n", lane, names[lane] }' | sort
}

run_stages() {
    mkdir -p "$results"
    for stage in $stages; do echo open >"$results/$stage"; done
    if [ "$stages" = " $stage" ]; then
        run_stage
        return
    fi
    print_plan
    waiting=''
    for stage in $stages; do
        case $stage,$build_broken in
            lint,) start_in_background ;;
            build,) run_stage ;;
            *,) waiting="$waiting $stage" ;;
            *) count "the stage $stage, which needs a build" false ;;
        esac
    done
    while start_ready && [ -n "$running" ]; do
        before=$running
        while [ "$running" = "$before" ]; do sleep 0.5 && collect_ended; done
    done
    for stage in $waiting; do run_stage; done
}
