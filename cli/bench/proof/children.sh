# Sourced by the scripts that end their background jobs long after they have started them.

# end_children PID...: ends each of these processes that is still a child of this shell. The number of one that has ended may be another's by now.
end_children() {
    for child_pid; do
        if grep -qs "^PPid:[[:space:]]*$$\$" "/proc/$child_pid/status"; then kill "$child_pid" 2>/dev/null; fi
    done
}
