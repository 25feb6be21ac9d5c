# Sourced by the scripts that run drills, after checks.sh: shortens drills, and checks the verdicts that do not depend on the machine's speed.

# These tests do not need a calm machine.
export MUSTER_ALLOW_UNSTEADY=1

# shorten FILE FOLDER [SECONDS]: copies a drill into the folder, with a short time before and after its faults. With SECONDS, a fault without steps
# of its own that lasts 10 s or more lasts that long.
shorten() {
    sed -E -e 's/^(  - steady: )[3-5]s/\12s/' ${3:+-e "s/^(  - inject: \\{.* for: )[1-9][0-9]s/\\1$3s/"} "$1" >"$2/${1##*/}"
}

# verdicts REPORT: prints "CHECK VERDICT MEASURED" for each check in a report.json.
verdicts() {
    awk -F '"' '/^    "check" : / { check = $4 } /^    "verdict" : / { verdict = $4 } /^    "measured" : / && check { print check, verdict, $4; check = "" }' "$1"
}

# sound REPORT: exit 0 if nothing was lost, every fault was effective, and the cluster recovered. A slow machine may break a limit of time, or make it
# undecided; it excuses nothing else. Prints the verdicts that are wrong.
sound() {
    grep -q '"unhealed" : \[ \]' "$1" || { echo "    a fault was left open, or there is no report" && return 1; }
    verdicts "$1" | awk '
        function wrong() { print "    " $0; bad = 1 }
        $1 ~ /^(lost-writes|losses-salvaged|restored-to-[a-z]+)$/ { accounted = 1 }
        $1 ~ /^((secondary-)?lost-writes|losses-salvaged|restored-to-[a-z]+|fault-effective)$/ && $2 != "holds" { wrong() }
        $1 ~ /^(linearizable|bank|elements-stay|service-returns)$/ && $2 == "broken" { wrong() }
        $1 == "fault-effective" { effective = 1 }
        # A workload with variants has its own fault. "?" marks a variant that the machine was too slow to judge.
        $1 == "anomaly-shown" && $2 != "holds" && $0 !~ /\?/ { wrong() }
        $1 == "anomaly-prevented" { accounted = effective = returned = 1; if ($2 == "broken") wrong() }
        $1 == "redundancy-returns" { returned = 1; if ($2 == "broken" || $3 != "at") wrong() }
        END {
            if (!(accounted && effective && returned)) { print "    a verdict is missing"; bad = 1 }
            exit bad
        }'
}

# exit_for REPORT: prints the exit code that the verdicts of a report demand.
exit_for() {
    verdicts "$1" | awk '$2 == "broken" { broken = 1 } $2 == "undecided" { undecided = 1 } END { print broken ? 1 : undecided ? 2 : 0 }'
}

# ran_soundly DRILL: exit 0 if the newest run of the drill is sound, and the last command ended as its verdicts demand.
ran_soundly() {
    set -- "$MUSTER_STATE_HOME/runs/$1/latest/report.json"
    sound "$1" && ended "$(exit_for "$1")"
}
