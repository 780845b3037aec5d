# A MariaDB Galera Cluster.
x-node: &node
  image: ordeal-stand-in/servers/mariadb
  pull_policy: never
  restart: unless-stopped
  entrypoint: [sh, /start.sh]
  command: >-
    mariadbd
    --wsrep-on=ON
    --wsrep-sync-wait=${SYNC_WAIT:-1}
    --innodb-flush-log-at-trx-commit=${FLUSH:-1}
    --wsrep-provider-options="gcache.size=4M;gcache.page_size=4M;pc.recovery=${PC_RECOVERY:-false}"
    ${FLAGS:-}
  environment: &environment
    MARIADB_ROOT_PASSWORD: kiln-root-secret
  volumes:
    - /var/lib/mysql
    - ./start.sh:/start.sh:ro
    - ./galera.cnf:/etc/mysql/conf.d/galera.cnf:ro
  healthcheck:
    test: [CMD, mariadb-admin, --host=127.0.0.1, ping]
    interval: 2s
    retries: 90

services:
  kiln-a:
    <<: *node
    environment:
      <<: *environment
      FOUNDER: "yes"
  kiln-b:
    <<: *node
    depends_on: { kiln-a: { condition: service_healthy } }
  kiln-c:
    <<: *node
    depends_on: { kiln-a: { condition: service_healthy } }
