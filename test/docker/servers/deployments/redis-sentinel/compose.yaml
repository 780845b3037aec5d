# A primary, two replicas and three sentinels. Each keeps its role in a config file that it rewrites.
x-server: &server
  image: ordeal-stand-in/servers/redis
  pull_policy: never
  command:
    - sh
    - -c
    - |
      [ -f redis.conf ] || echo "$$ROLE" > redis.conf
      exec docker-entrypoint.sh redis-server /data/redis.conf --requirepass s3cret-Pw --masterauth s3cret-Pw \
        --appendonly yes --appendfsync ${APPENDFSYNC:-always} --repl-diskless-sync-delay 0 \
        --repl-backlog-size 16kb --repl-timeout 5 --repl-ping-replica-period 1 ${SERVER_FLAGS:-}
  volumes: [/data, ./certs:/certs:ro]

x-replica: &replica
  <<: *server
  environment:
    ROLE: ${REPLICA_ROLE:-replicaof store-a 6379}
  depends_on: [store-a]

x-sentinel: &sentinel
  image: ordeal-stand-in/servers/redis
  pull_policy: never
  command:
    - sh
    - -c
    - |
      [ -f sentinel.conf ] || cp /etc/sentinel.conf .
      exec redis-sentinel /data/sentinel.conf ${SENTINEL_FLAGS:-}
  volumes: [/data, ./sentinel.conf:/etc/sentinel.conf:ro, ./certs:/certs:ro]
  expose: [26379]
  depends_on: [store-a, store-b, store-c]

services:
  store-a: *server
  store-b: *replica
  store-c: *replica
  watch-a: *sentinel
  watch-b: *sentinel
  watch-c: *sentinel
