restapi: { listen: "0.0.0.0:8008" }
watchdog: { mode: "off" }
bootstrap:
  dcs:
    ttl: 10 # at least loop_wait + 2 * retry_timeout
    loop_wait: 1
    check_timeline: true
    retry_timeout: 3 # with less, Patroni does not try all three members of etcd
    postgresql:
      use_pg_rewind: true
      use_slots: false # a new primary creates slots two seconds late; wal_keep_size keeps the log instead
      parameters:
        shared_buffers: 16MB
        max_connections: 400 # a backend that waits for a standby outlives its client
        autovacuum: "off"
        wal_retrieve_retry_interval: 500ms
        wal_sender_timeout: 5s
        wal_receiver_timeout: 5s
  # no-sync needs disks.syncFirstStart in ordeal.yaml.
  initdb: [data-checksums, no-locale, no-sync, wal-segsize: "1"]
  pg_hba: [host all all all scram-sha-256, host replication all all scram-sha-256]
postgresql:
  listen: "0.0.0.0:5432"
  data_dir: /home/postgres/data/pg
  pgpass: /tmp/pgpass
  basebackup: [no-sync, no-manifest, checkpoint: fast]
  parameters: { unix_socket_directories: /tmp }
  use_unix_socket: true
