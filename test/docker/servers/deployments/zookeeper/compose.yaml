# Three voters and an observer.
x-node: &node
  image: ordeal-stand-in/servers/zookeeper
  pull_policy: never
  restart: always
  expose: [2181, 2281, 8080]
  volumes: [/data, /datalog, ./certs:/certs:ro]

x-environment: &environment
  ZOO_SERVERS: >-
    ${SERVERS:-server.1=keeper-a:2888:3888;2181 server.2=keeper-b:2888:3888;2181
    server.3=keeper-c:2888:3888;2181 server.4=keeper-d:2888:3888:observer;2181}
  ZOO_CFG_EXTRA: ${EXTRA:-}
  JVMFLAGS: >-
    -Dzookeeper.snapCount=${SNAP_COUNT:-50} -Dzookeeper.forceSnapshotSync=true
    -Dzookeeper.admin.rateLimiterIntervalInMS=1

services:
  keeper-a: { <<: *node, environment: { <<: *environment, ZOO_MY_ID: 1 } }
  keeper-b: { <<: *node, environment: { <<: *environment, ZOO_MY_ID: 2 } }
  keeper-c: { <<: *node, environment: { <<: *environment, ZOO_MY_ID: 3 } }
  keeper-d: { <<: *node, environment: { <<: *environment, ZOO_MY_ID: 4 } }
  # ZooKeeper has no accounts, only ACLs. The password of both users is s3cret-Pw.
  setup-acl:
    image: ordeal-stand-in/servers/zookeeper
    pull_policy: never
    profiles: [acl]
    command: >-
      zkCli.sh -server keeper-a:2181 create /ordeal ''
      digest:shop:jUkS3mUws7GO8BvYKzY7r3xm7OY=:crw,digest:guest:tY+USSdrVpuPGy2S4F4eqEODZpw=:r
    restart: on-failure
    depends_on: [keeper-a, keeper-b, keeper-c]
