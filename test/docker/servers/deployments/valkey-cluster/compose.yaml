# Three shards. Each has two replicas, so that a promoted one can still confirm writes with WAIT.
x-node: &node
  image: ordeal-stand-in/servers/valkey
  pull_policy: never
  command: >-
    valkey-server --port 7000 --cluster-enabled yes --cluster-node-timeout 3000
    --requirepass s3cret-Pw --primaryauth s3cret-Pw --appendonly yes --appendfsync always
    --repl-diskless-sync-delay 0 --repl-backlog-size 16kb --repl-timeout 5 --repl-ping-replica-period 1
  volumes: [/data]
  expose: [7000]

services:
  kv1: *node
  kv2: *node
  kv3: *node
  kv4: *node
  kv5: *node
  kv6: *node
  kv7: *node
  kv8: *node
  kv9: *node
  create-cluster:
    image: ordeal-stand-in/servers/valkey
    pull_policy: never
    command: >-
      valkey-cli -a s3cret-Pw --cluster create kv1:7000 kv2:7000 kv3:7000 kv4:7000 kv5:7000 kv6:7000
      kv7:7000 kv8:7000 kv9:7000 --cluster-replicas 2 --cluster-yes
    restart: on-failure
    depends_on: [kv1, kv2, kv3, kv4, kv5, kv6, kv7, kv8, kv9]
