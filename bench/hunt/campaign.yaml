# yaml-language-server: $schema=../../schemas/campaign.schema.json
# What a project would run for every change: each system with each of its workloads, under the usual
# faults. hunts.yaml is the hour after it; docs/benchmarks.md has the coverage of both.
name: usual
matrix:
  systems:
    [raft-kv, two-phase-commit, lock-server, quorum-register, primary-backup, snapshot-bank,
    checkpoint-pipeline, gossip, paxos-kv, zab-kv, regional-kv, redlock, sharded-counter,
    three-phase-commit, saga-outbox, ring-kv, load-balancer, log-broker, lookaside-cache, log-search,
    job-runner, file-store]
  runtimes: sim
  seeds: 1..5
