# nodes: web db
# beside: migrate
services:
  web:
    build: .
    ports: ["8000:8000"]
    environment: [DATABASE_URL=postgres://db/app]
    depends_on:
      migrate: { condition: service_completed_successfully }
  migrate:
    build: .
    command: ./migrate.sh
    depends_on: [db]
  db:
    image: postgres:16
    environment: { POSTGRES_HOST_AUTH_METHOD: trust }
