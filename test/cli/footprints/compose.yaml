services:
  app:
    image: node:20
    working_dir: /app
    volumes: [".:/app"]
    command: [node, app.mjs]
    restart: always
    expose: [3000]
    depends_on: [db]
  db:
    image: postgres:16
    environment: { POSTGRES_PASSWORD: example }
