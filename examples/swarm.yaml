# yaml-language-server: $schema=../schemas/campaign.schema.json
# A campaign with containers, small enough to try a swarm with:
#   npx --no ordeal submit swarm examples/swarm.yaml --shards 4
name: swarm

matrix:
  systems: raft-kv
  workloads: register
  nemeses: [partition, kill]
  runtimes: [sim, docker]
  seeds: 1..2
  timeLimit: 5s
