# yaml-language-server: $schema=../../schemas/campaign.schema.json
# An hour of hunts, shared out among the bundled systems. None of them has a bug that is known, so
# whatever is not valid here is a mistake: of the system, of a checker, or of the simulator.
name: hunts
matrix:
  systems:
    [raft-kv, two-phase-commit, lock-server, quorum-register, primary-backup, snapshot-bank,
    checkpoint-pipeline, gossip, paxos-kv, zab-kv, regional-kv, redlock, sharded-counter,
    three-phase-commit, saga-outbox, ring-kv, load-balancer, log-broker, lookaside-cache, log-search,
    job-runner, file-store]
  runtimes: sim
  seeds: 1
  hunt: 164s
