# The shape of the Compose file in Patroni's repository: etcd, three servers, and HAProxy.
x-etcd: &etcd
  image: ordeal-stand-in/servers/etcd
  pull_policy: never
  expose: [2379]
  environment:
    ETCD_DATA_DIR: /etcd-data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: dcs1=http://dcs1:2380,dcs2=http://dcs2:2380,dcs3=http://dcs3:2380
    ETCD_ENABLE_V2: "true"
    ETCD_PRE_VOTE: "true"
x-patroni: &patroni
  image: ordeal-stand-in/servers/patroni
  pull_policy: never
  command: patroni /etc/patroni
  init: true
  restart: unless-stopped
  expose: [5432, 8008]
  depends_on: [dcs1, dcs2, dcs3]
x-environment: &environment
  PATRONI_SCOPE: orders
  # With PATRONI_ETCD3_HOSTS, a paused leader of Patroni 3.0.2 overwrites its successor's leader key.
  PATRONI_ETCD_HOSTS: dcs1:2379,dcs2:2379,dcs3:2379
  PATRONI_SUPERUSER_USERNAME: postgres
  PATRONI_SUPERUSER_PASSWORD: super-secret
  PATRONI_REPLICATION_USERNAME: replicator
  PATRONI_REPLICATION_PASSWORD: replication-secret
services:
  dcs1:
    <<: *etcd
    command: etcd --name dcs1 --advertise-client-urls http://dcs1:2379 --initial-advertise-peer-urls http://dcs1:2380
    volumes: ["dcs1:/etcd-data"]
  dcs2:
    <<: *etcd
    command: etcd --name dcs2 --advertise-client-urls http://dcs2:2379 --initial-advertise-peer-urls http://dcs2:2380
    volumes: ["dcs2:/etcd-data"]
  dcs3:
    <<: *etcd
    command: etcd --name dcs3 --advertise-client-urls http://dcs3:2379 --initial-advertise-peer-urls http://dcs3:2380
    volumes: ["dcs3:/etcd-data"]
  orders1:
    <<: *patroni
    environment:
      <<: *environment
      PATRONI_NAME: orders1
      PATRONI_RESTAPI_CONNECT_ADDRESS: orders1:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: orders1:5432
    volumes:
      - ./patroni.yml:/etc/patroni/patroni.yml:ro
      - ./${REPLICATION:-synchronous}.yml:/etc/patroni/replication.yml:ro
      - orders1:/home/postgres/data
  orders2:
    <<: *patroni
    environment:
      <<: *environment
      PATRONI_NAME: orders2
      PATRONI_RESTAPI_CONNECT_ADDRESS: orders2:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: orders2:5432
    volumes:
      - ./patroni.yml:/etc/patroni/patroni.yml:ro
      - ./${REPLICATION:-synchronous}.yml:/etc/patroni/replication.yml:ro
      - orders2:/home/postgres/data
  orders3:
    <<: *patroni
    environment:
      <<: *environment
      PATRONI_NAME: orders3
      PATRONI_RESTAPI_CONNECT_ADDRESS: orders3:8008
      PATRONI_POSTGRESQL_CONNECT_ADDRESS: orders3:5432
    volumes:
      - ./patroni.yml:/etc/patroni/patroni.yml:ro
      - ./${REPLICATION:-synchronous}.yml:/etc/patroni/replication.yml:ro
      - orders3:/home/postgres/data
  front:
    image: ordeal-stand-in/servers/haproxy
    pull_policy: never
    ports: ["5000"]
    depends_on: [orders1, orders2, orders3]
    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
volumes: { dcs1: {}, dcs2: {}, dcs3: {}, orders1: {}, orders2: {}, orders3: {} }
