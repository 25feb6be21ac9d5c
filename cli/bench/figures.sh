# Sourced by the benchmarks. Times commands and prints the results; $scratch is the directory for the measurements.

# took NAME COMMAND...: runs a command and records its duration under NAME; exits if the command fails.
took() {
    figure=$1
    shift
    begin=$(date +%s%N)
    "$@" >"$scratch/output" 2>&1 || { cat "$scratch/output" >&2 && exit 1; }
    end=$(date +%s%N)
    echo "$(((end - begin) / 1000))" >>"$scratch/$figure.microseconds"
}

# say NAME WORDS [LESS]: prints the median, count, minimum and maximum of the durations under NAME, each reduced by LESS milliseconds.
say() {
    sort -n "$scratch/$1.microseconds" | awk -v words="$2" -v less="${3:-0}" '
        { value[NR] = $1 / 1000 - less }
        END {
            median = NR % 2 ? value[(NR + 1) / 2] : (value[NR / 2] + value[NR / 2 + 1]) / 2
            printf "%-46s %3d times   %8.1f ms   (%.1f to %.1f)\n", words, NR, median, value[1], value[NR]
        }'
}

# ratio NAME OTHER WORDS: prints the median ratio of the durations under two names, which were taken in turns.
ratio() {
    paste "$scratch/$1.microseconds" "$scratch/$2.microseconds" | awk '{ print $1 / $2 }' | sort -n |
        awk -v words="$3" '{ value[NR] = $1 } END { printf "%-46s %.1f\n", words, value[int((NR + 1) / 2)] }'
}
