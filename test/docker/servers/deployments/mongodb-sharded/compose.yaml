x-check: &check { interval: 5s, timeout: 60s, retries: 30 }
x-server: &server
  image: ordeal-stand-in/servers/mongo
  pull_policy: never
  restart: unless-stopped
  # The server refuses a key file that others can read.
  entrypoint:
    - sh
    - -c
    - install -m 400 -o mongodb /keyfile /etc/mongo.key && exec docker-entrypoint.sh "$$@"
    - --

services:
  east-1:
    <<: *server
    command: mongod --config /etc/mongod.conf --shardsvr --replSet east --keyFile /etc/mongo.key
    volumes: ["east-1:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
    healthcheck:
      <<: *check
      test: >
        mongosh --quiet --port 27018 --eval 'quit(db.hello().setName || rs.initiate({ _id: "east", members: [
        { _id: 0, host: "east-1:27018" }, { _id: 1, host: "east-2:27018" }, { _id: 2, host: "east-3:27018" }
        ] }).ok ? 0 : 1)'
  east-2:
    <<: *server
    command: mongod --config /etc/mongod.conf --shardsvr --replSet east --keyFile /etc/mongo.key
    volumes: ["east-2:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
  east-3:
    <<: *server
    command: mongod --config /etc/mongod.conf --shardsvr --replSet east --keyFile /etc/mongo.key
    volumes: ["east-3:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
  west-1:
    <<: *server
    command: mongod --config /etc/mongod.conf --shardsvr --replSet west --keyFile /etc/mongo.key
    volumes: ["west-1:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
    healthcheck:
      <<: *check
      test: >
        mongosh --quiet --port 27018 --eval 'quit(db.hello().setName || rs.initiate({ _id: "west", members: [
        { _id: 0, host: "west-1:27018" }
        ] }).ok ? 0 : 1)'
  meta:
    <<: *server
    command: mongod --config /etc/mongod.conf --configsvr --replSet meta --keyFile /etc/mongo.key
    volumes: ["meta:/data/configdb", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
    healthcheck:
      <<: *check
      test: >
        mongosh --quiet --port 27019 --eval 'quit(db.hello().setName || rs.initiate({ _id: "meta",
        members: [{ _id: 0, host: "meta:27019" }] }).ok ? 0 : 1)'
  front:
    <<: *server
    command: mongos --configdb meta/meta:27019 --keyFile /etc/mongo.key --bind_ip_all --quiet
    depends_on:
      meta: { condition: service_healthy }
    environment:
      MONGO_INITDB_ROOT_USERNAME: keeper
      MONGO_INITDB_ROOT_PASSWORD: leaf-4-green
    volumes: ["./keyfile:/keyfile:ro", "./add-shards.js:/add-shards.js:ro"]
    healthcheck:
      <<: *check
      test: >
        mongosh --quiet admin --eval "var user = '$$MONGO_INITDB_ROOT_USERNAME', pwd = '$$MONGO_INITDB_ROOT_PASSWORD'"
        /add-shards.js

volumes: { east-1: {}, east-2: {}, east-3: {}, west-1: {}, meta: {} }
