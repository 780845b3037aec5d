#!/bin/sh
# Runs the late-lock finding on stepped Redis with one seed, and counts the distinct histories.
# Ordeal also replays each failure before it reports it. Build first.
#
#   sh bench/node-simulation/redis-semaphore.sh [RUNS [JOBS]]
set -eu
cd "$(dirname "$0")/../.."
out=$(mktemp -d)
trap 'rm -rf "$out"' EXIT

# Exit code 1 is the expected `invalid`.
seq "${1:-10}" | xargs -P "${2:-1}" -I RUN sh -c '
  node bin/ordeal.mjs run redis-semaphore --finding late-lock --runtime sim --seed 1 \
    --out "$1" >"$1.log" 2>&1
  [ $? -eq 1 ] || { cat "$1.log" >&2; exit 1; }' sh "$out/RUN"

grep -hE '^invalid|operations:|replay' "$out"/*.log | grep -vF "$out" | sort | uniq -c
hashes=$(find "$out" -name history.jsonl -exec sha256sum {} + | cut -c 1-16 | sort | uniq -c)
echo "$hashes"
[ "$(echo "$hashes" | wc -l)" -eq 1 ]
