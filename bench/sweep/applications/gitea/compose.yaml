# Gitea on PostgreSQL, without the installation page and without requests to the internet.
services:
  gitea:
    image: ${GITEA_IMAGE}
    restart: always
    expose: [3000]
    environment:
      GITEA__database__DB_TYPE: postgres
      GITEA__database__HOST: db:5432
      GITEA__database__NAME: gitea
      GITEA__database__USER: gitea
      GITEA__database__PASSWD: example
      GITEA__security__INSTALL_LOCK: "true"
      GITEA__server__DISABLE_SSH: "true"
      GITEA__server__OFFLINE_MODE: "true"
      GITEA__cron_0X2E_update_checker__ENABLED: "false"
    volumes: ["data:/var/lib/gitea", "config:/etc/gitea"]
    healthcheck:
      test: [CMD, curl, -sf, "http://127.0.0.1:3000/api/healthz"]
      start_period: 2m
    depends_on:
      db: { condition: service_healthy }
  db:
    image: ${POSTGRES_IMAGE}
    environment:
      POSTGRES_USER: gitea
      POSTGRES_PASSWORD: example
    volumes: ["db:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, gitea]
      interval: 1s
      retries: 60

volumes:
  data:
  config:
  db:
