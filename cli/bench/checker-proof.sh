#!/bin/sh
# Compares each model of `muster check` with a brute-force checker on random small histories, and fails at the first difference.
#
#   checker-proof.sh [HISTORIES [SEED]]      default: a million for each model, from seed 1
set -eu

home=$(cd -P -- "$(dirname -- "$0")/../.." && pwd -P)
. "$home/cli/launcher/jdk.sh"
. "$home/cli/bench/classes.sh"
classes drills/checker
for proof in model.RandomHistories verdict.RandomTransactions; do
    "$java_home/bin/java" -XX:+UseSerialGC -Dmuster.histories="${1:-1000000}" -Dmuster.seed="${2:-1}" -cp "$class_path" "muster.checker.$proof"
done
