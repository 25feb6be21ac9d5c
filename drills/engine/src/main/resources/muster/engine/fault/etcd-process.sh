# Stops, suspends and checks the process that runs an etcd member: K3s, or etcd itself. Prints what was done or seen. To be sourced by a script
# that has set name, the member's name, at, the address and port at which etcd serves clients, and unit, " of UNIT" or empty, and that defines these
# functions:
#
#   find_process   sets pid; empty if the process does not run
#   connect        connects to etcd; prints the error
#   ask SECONDS    prints the first line of etcd's response to an HTTP request
#   log_excerpt     prints the process's last message
#   start          starts the process, if it does not run, and waits until etcd accepts connections
#   hold_down      prevents restarts
#   end_process    requests an orderly exit
#   require_free   exits if something prevents restarts, or if somebody else stopped the process
#   forget_down    deletes what hold_down recorded, after the process was seen running
#
# The verbs of perform:
#
#   kill        prevents restarts, then sends SIGKILL
#   terminate   prevents restarts, then sends SIGTERM and waits up to 18 s for the process to exit
#   is-down     exit 0 if the process does not run and etcd's client port refuses connections
#   runs        exit 0 if restarts are allowed, the process runs, and etcd accepts connections
#   pause       sends SIGSTOP
#   resume      sends SIGCONT; then as start
#   is-paused   exit 0 if the process is suspended and etcd does not respond
#   answers     exit 0 if restarts are allowed, the process runs, and etcd responds

uptime_seconds() {
    read -r up _ </proc/uptime
    echo "${up%.*}"
}

# await_end PID SECONDS: an exiting process loses its command line before it releases its port. Its entry in /proc goes last.
await_end() {
    until_then=$(($(uptime_seconds) + $2))
    while [ -e "/proc/$1" ]; do
        [ "$(uptime_seconds)" -lt "$until_then" ] || return 1
        sleep 0.02
    done
}

# Prints the process state from /proc/PID/stat, the letter after the command's name in parentheses: T is stopped.
state_of() {
    sed 's/^.*) //; s/ .*//' "/proc/$1/stat" 2>/dev/null || echo gone
}

require_process() {
    find_process
    if [ -z "$pid" ]; then
        echo "$name: no process$unit, so nothing was done to it" >&2
        exit 1
    fi
}

require_running() {
    find_process
    if [ -z "$pid" ]; then
        echo "$name: no process$unit: $(log_excerpt)"
        exit 1
    fi
}

perform() {
    case $1 in
        kill)
            require_process
            hold_down
            kill -KILL "$pid"
            echo "$name: SIGKILL sent to process $pid$unit"
            ;;
        terminate)
            require_process
            hold_down
            end_process
            # An injection may take 20 s at most. Whether the fault is effective is checked later.
            if await_end "$pid" 18; then
                echo "$name: process $pid$unit ended after SIGTERM"
            else
                echo "$name: process $pid$unit still runs 18 s after SIGTERM"
            fi
            ;;
        pause)
            require_process
            kill -STOP "$pid"
            echo "$name: SIGSTOP sent to process $pid$unit"
            ;;
        resume)
            find_process
            [ -z "$pid" ] || kill -CONT "$pid"
            start
            ;;
        is-down)
            find_process
            if [ -n "$pid" ]; then
                echo "$name: process $pid$unit runs"
                exit 1
            fi
            answer=$(connect || :)
            case $answer in
                *refused*) ;;
                *)
                    echo "$name: no process$unit, but $at does not refuse connections: ${answer:-connected}"
                    exit 1
                    ;;
            esac
            echo "$name: no process$unit, $at refuses connections"
            ;;
        runs)
            require_free
            require_running
            if ! answer=$(connect); then
                echo "$name: process $pid$unit runs, but $at does not accept connections: $answer"
                exit 1
            fi
            forget_down
            echo "$name: process $pid$unit runs and accepts connections on $at"
            ;;
        is-paused)
            require_running
            state=$(state_of "$pid")
            if [ "$state" != T ]; then
                echo "$name: process $pid$unit is not stopped, its state is $state"
                exit 1
            fi
            answer=$(ask 0.7 || :)
            case $answer in
                HTTP*)
                    echo "$name: process $pid$unit is stopped, but $at answers: $answer"
                    exit 1
                    ;;
            esac
            echo "$name: process $pid$unit is stopped (T), $at does not answer"
            ;;
        answers)
            require_free
            require_running
            answer=$(ask 3 || :)
            case $answer in
                HTTP*) forget_down ;;
                *)
                    echo "$name: process $pid$unit is in state $(state_of "$pid") and does not answer on $at"
                    exit 1
                    ;;
            esac
            echo "$name: process $pid$unit runs and answers on $at"
            ;;
        *)
            echo "unknown verb: $1" >&2
            exit 64
            ;;
    esac
}
