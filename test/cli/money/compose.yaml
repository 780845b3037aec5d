services:
  app:
    image: node:20
    working_dir: /app
    volumes: [".:/app"]
    command: [node, app.mjs]
    ports: ["3000:3000"]
    depends_on: [db, cache, bank]
  bank:
    image: node:20
    working_dir: /app
    volumes: [".:/app"]
    command: [node, bank.mjs]
    expose: [4000]
  cache:
    image: redis:7
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: example }
