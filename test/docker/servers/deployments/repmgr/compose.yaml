# The shape of Bitnami's Compose file for repmgr, with a third node and a synchronous standby.
x-server: &server
  image: ordeal-stand-in/servers/postgresql-repmgr
  pull_policy: never
  restart: unless-stopped
  ports: ["5432"]
  healthcheck: { test: test -e /tmp/repmgrd.pid, interval: 5s, start_period: 2m }
x-environment: &environment
  POSTGRESQL_POSTGRES_PASSWORD: admin-secret
  POSTGRESQL_USERNAME: ledger
  POSTGRESQL_PASSWORD: user-secret
  POSTGRESQL_DATABASE: ledger
  POSTGRESQL_NUM_SYNCHRONOUS_REPLICAS: 1
  POSTGRESQL_SYNCHRONOUS_COMMIT_MODE: ${COMMIT:-on}
  POSTGRESQL_MAX_CONNECTIONS: 400 # a backend that waits for a standby outlives its client
  POSTGRESQL_ENABLE_TLS: ${TLS:-no}
  POSTGRESQL_TLS_CERT_FILE: /certs/server.crt
  POSTGRESQL_TLS_KEY_FILE: /certs/server.key
  REPMGR_PASSWORD: manager-secret
  REPMGR_PRIMARY_HOST: ${PRIMARY-ledger-1}
  REPMGR_PARTNER_NODES: ${PARTNERS-ledger-1,ledger-2,ledger-3}
  REPMGR_RECONNECT_ATTEMPTS: 2
  REPMGR_RECONNECT_INTERVAL: 1
services:
  ledger-1:
    <<: *server
    environment: { <<: *environment, REPMGR_NODE_NAME: ledger-1, REPMGR_NODE_NETWORK_NAME: ledger-1 }
    volumes:
      - ledger-1:/bitnami/postgresql
      - ./repmgr.conf:/bitnami/repmgr/conf/repmgr.conf:ro
      - ./extended.conf:/opt/bitnami/postgresql/conf/conf.d/extended.conf:ro
      - ./certs:/certs:ro
  ledger-2:
    <<: *server
    environment: { <<: *environment, REPMGR_NODE_NAME: ledger-2, REPMGR_NODE_NETWORK_NAME: ledger-2 }
    volumes:
      - ledger-2:/bitnami/postgresql
      - ./repmgr.conf:/bitnami/repmgr/conf/repmgr.conf:ro
      - ./extended.conf:/opt/bitnami/postgresql/conf/conf.d/extended.conf:ro
      - ./certs:/certs:ro
  ledger-3:
    <<: *server
    environment: { <<: *environment, REPMGR_NODE_NAME: ledger-3, REPMGR_NODE_NETWORK_NAME: ledger-3 }
    volumes:
      - ledger-3:/bitnami/postgresql
      - ./repmgr.conf:/bitnami/repmgr/conf/repmgr.conf:ro
      - ./extended.conf:/opt/bitnami/postgresql/conf/conf.d/extended.conf:ro
      - ./certs:/certs:ro
volumes: { ledger-1: {}, ledger-2: {}, ledger-3: {} }
