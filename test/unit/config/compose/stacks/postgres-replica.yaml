# nodes: primary replica
name: orders
services:
  primary:
    image: postgres:${POSTGRES_VERSION:-16}
    restart: always
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: ${DB_PASSWORD:-s3cret}
    command: postgres -c wal_level=replica -c hot_standby=on -c max_wal_senders=10 -c listen_addresses='*'
    volumes:
      - primary:/var/lib/postgresql/data
      - ./replication.sh:/docker-entrypoint-initdb.d/replication.sh:ro
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U shop"]
      interval: 2s
    ports: ["5432:5432"]
  replica:
    image: postgres:${POSTGRES_VERSION:-16}
    environment:
      PGPASSWORD: replicate
    user: "65534"
    entrypoint: /bin/sh
    command:
      - -c
      - |
        [ -s /tmp/data/PG_VERSION ] || pg_basebackup -h primary -U replicator -D /tmp/data -R -X stream
        chmod 700 /tmp/data
        exec postgres -D /tmp/data -c listen_addresses='*'
    depends_on:
      primary:
        condition: service_healthy
    expose: [5432]
volumes:
  primary:
