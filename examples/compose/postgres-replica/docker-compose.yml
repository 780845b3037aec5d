# PostgreSQL with a streaming replica.
services:
  primary:
    image: postgres:15
    restart: always
    environment:
      POSTGRES_USER: shop
      POSTGRES_PASSWORD: ${DB_PASSWORD:-example-password}
      POSTGRES_HOST_AUTH_METHOD: "scram-sha-256\nhost replication all all scram-sha-256"
    ports: ["5432:5432"]
    volumes: ["primary:/var/lib/postgresql/data"]
    healthcheck:
      test: ["CMD-SHELL", "pg_isready -h 127.0.0.1 -U shop"]
      interval: 2s
      retries: 15
  replica:
    image: postgres:15
    user: postgres
    environment:
      PGPASSWORD: ${DB_PASSWORD:-example-password}
    command:
      - bash
      - -c
      - |
        [ -s "$$PGDATA/PG_VERSION" ] || pg_basebackup -h primary -U shop -D "$$PGDATA" -R -c fast
        chmod 700 "$$PGDATA"
        exec postgres
    ports: ["5433:5432"]
    volumes: ["replica:/var/lib/postgresql/data"]
    depends_on:
      primary: { condition: service_healthy }

volumes:
  primary:
  replica:
