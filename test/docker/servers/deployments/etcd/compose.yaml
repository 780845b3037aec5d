# A static cluster as in etcd's clustering guide, with authentication and one spare.
x-member: &member
  image: ordeal-stand-in/servers/etcd
  pull_policy: never
  expose: [2379, 2380]
  environment:
    ETCD_DATA_DIR: /etcd-data
    ETCD_LISTEN_CLIENT_URLS: ${SCHEME:-http}://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: ${MEMBERS-kv-a=http://kv-a:2380,kv-b=http://kv-b:2380,kv-c=http://kv-c:2380}
    ETCD_CERT_FILE: ${SCHEME:+/certs/server.crt}
    ETCD_KEY_FILE: ${SCHEME:+/certs/server.key}
    ETCD_UNSAFE_NO_FSYNC: ${NO_FSYNC:-false}
    ETCD_SNAPSHOT_COUNT: 30
    ETCD_ELECTION_TIMEOUT: ${ELECTION_TIMEOUT:-1000}
    ETCD_HEARTBEAT_INTERVAL: ${HEARTBEAT_INTERVAL:-100}
    ETCD_PRE_VOTE: ${PRE_VOTE:-true} # the default since 3.5
    ETCD_BCRYPT_COST: 4
services:
  kv-a:
    <<: *member
    command: >
      etcd --name kv-a --advertise-client-urls ${SCHEME:-http}://kv-a:2379
      --initial-advertise-peer-urls http://kv-a:2380
    volumes: ["kv-a:/etcd-data", "./certs:/certs:ro"]
  kv-b:
    <<: *member
    command: >
      etcd --name kv-b --advertise-client-urls ${SCHEME:-http}://kv-b:2379
      --initial-advertise-peer-urls http://kv-b:2380
    volumes: ["kv-b:/etcd-data", "./certs:/certs:ro"]
  kv-c:
    <<: *member
    command: >
      etcd --name kv-c --advertise-client-urls ${SCHEME:-http}://kv-c:2379
      --initial-advertise-peer-urls http://kv-c:2380
    volumes: ["kv-c:/etcd-data", "./certs:/certs:ro"]
  kv-d:
    <<: *member
    command: >
      etcd --name kv-d --advertise-client-urls ${SCHEME:-http}://kv-d:2379
      --initial-advertise-peer-urls http://kv-d:2380
    volumes: ["kv-d:/etcd-data", "./certs:/certs:ro"]
    profiles: [spare]
  accounts:
    image: ordeal-stand-in/servers/etcd
    pull_policy: never
    restart: "no"
    depends_on: [kv-a, kv-b, kv-c]
    environment:
      ETCDCTL_ENDPOINTS: ${SCHEME:-http}://kv-a:2379
      ETCDCTL_CACERT: ${SCHEME:+/certs/ca.crt}
    volumes: ["./certs:/certs:ro"]
    command:
      - sh
      - -ec
      - |
        until etcdctl endpoint health; do sleep 0.5; done
        etcdctl user add root:root-secret
        etcdctl user add app:app-secret
        etcdctl role add app
        etcdctl role grant-permission app --prefix readwrite ordeal/
        etcdctl user grant-role app app
        etcdctl auth enable
volumes: { kv-a: {}, kv-b: {}, kv-c: {}, kv-d: {} }
