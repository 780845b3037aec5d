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
  command: mongod --config /etc/mongod.conf --replSet pair --keyFile /etc/mongo.key

services:
  left:
    <<: *server
    environment:
      MONGO_INITDB_ROOT_USERNAME: keeper
      MONGO_INITDB_ROOT_PASSWORD: leaf-4-green
    volumes: ["left:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
    healthcheck:
      test: >
        mongosh --quiet left/admin -u keeper -p leaf-4-green --eval 'quit(rs.status().ok || rs.initiate({ _id: "pair",
        members: [{ _id: 0, host: "left:27017" }, { _id: 1, host: "right:27017" },
        { _id: 2, host: "umpire:27017", arbiterOnly: true }] }).ok ? 0 : 1)'
      interval: 5s
      timeout: 30s
      retries: 30
  right:
    <<: *server
    volumes: ["right:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]
  umpire:
    <<: *server
    volumes: ["umpire:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro"]

volumes: { left: {}, right: {}, umpire: {} }
