systems:
  express-kv:
    summary: a replicated key-value service, written with Express
    node:
      program: ./server.js
      count: 3
      ports: [3000]
      peerFormat: http://{host}:3000
      environment:
        PEERS: "{peers}"
        DATA_DIR: "{data}"
        BUG: "{options.bug}"
    options:
      - name: bug
        summary: the bug to switch on
        default: none
        choices: [none, no-fsync, sloppy-quorum]
    progress: majority
    client:
      http:
        definite: 503
        register:
          read: { get: "/kv/{key}", value: $.value }
          write: { put: "/kv/{key}", body: { value: "{value}" } }
