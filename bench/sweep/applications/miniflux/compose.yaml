# Miniflux on PostgreSQL. Its feeds come from a stub.
services:
  miniflux:
    image: ${MINIFLUX_IMAGE}
    restart: always
    expose: [8080]
    environment:
      DATABASE_URL: postgres://miniflux:example@db/miniflux?sslmode=disable
      RUN_MIGRATIONS: 1
      CREATE_ADMIN: 1
      ADMIN_USERNAME: tester
      ADMIN_PASSWORD: test-4711
    depends_on:
      db: { condition: service_healthy }
  db:
    image: ${POSTGRES_IMAGE}
    environment:
      POSTGRES_USER: miniflux
      POSTGRES_PASSWORD: example
    volumes: ["db:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, miniflux]
      interval: 1s
      retries: 60

volumes:
  db:
