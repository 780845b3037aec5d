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
  command: mongod --config /etc/mongod.conf --replSet catalog --port 27117 --keyFile /etc/mongo.key ${SERVER_TLS:-}
  expose: ["27117"]

services:
  docs-a:
    <<: *server
    environment:
      MONGO_INITDB_ROOT_USERNAME: keeper
      MONGO_INITDB_ROOT_PASSWORD: leaf-4-green
    volumes: ["a:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro", "./certs:/certs:ro"]
  docs-b:
    <<: *server
    volumes: ["b:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro", "./certs:/certs:ro"]
  docs-c:
    <<: *server
    volumes: ["c:/data/db", "./keyfile:/keyfile:ro", "./mongod.conf:/etc/mongod.conf:ro", "./certs:/certs:ro"]
  initiate:
    image: ordeal-stand-in/servers/mongo
    pull_policy: never
    restart: "no"
    depends_on: [docs-a, docs-b, docs-c]
    volumes: ["./initiate.js:/initiate.js:ro", "./certs:/certs:ro"]
    command:
      - sh
      - -c
      - >
        until ${SKIP_INITIATE:-false} || mongosh --quiet docs-a:27117/admin -u keeper -p leaf-4-green ${SHELL_TLS:-}
        --eval 'var journaled = ${MAJORITY_JOURNAL:-true}' /initiate.js; do sleep 2; done

volumes: { a: {}, b: {}, c: {} }
