# Transfers between two PostgreSQL servers, by two-phase commit. README.md lists the values of TRANSFER_BUG.
x-bank: &bank
  image: postgres:16-alpine
  command: [postgres, -c, max_prepared_transactions=200]
  environment: { POSTGRES_PASSWORD: example }

services:
  coordinator:
    build: .
    command: [node, coordinator.js]
    expose: [3000]
    environment:
      TRANSFER_BUG: ${TRANSFER_BUG:-none}
    depends_on: [east, west]
  east:
    <<: *bank
    volumes: ["east:/var/lib/postgresql/data", "./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro"]
  west:
    <<: *bank
    volumes: ["west:/var/lib/postgresql/data", "./schema.sql:/docker-entrypoint-initdb.d/schema.sql:ro"]

volumes:
  east:
  west:
