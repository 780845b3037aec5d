x-nats: &nats
  image: ordeal-stand-in/servers/nats
  pull_policy: never
  environment:
    SYNC_INTERVAL: ${SYNC_INTERVAL:-always}

services:
  bus-a:
    <<: *nats
    command: --config /etc/nats/nats.conf --name js-a ${FLAGS:-}
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/nats/nats.conf:ro
      - ./certs:/certs:ro
      - bus-a:/data
  bus-b:
    <<: *nats
    command: --config /etc/nats/nats.conf --name js-b ${FLAGS:-}
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/nats/nats.conf:ro
      - ./certs:/certs:ro
      - bus-b:/data
  bus-c:
    <<: *nats
    command: --config /etc/nats/nats.conf --name js-c ${FLAGS:-}
    volumes:
      - ./${CONFIG:-cluster}.conf:/etc/nats/nats.conf:ro
      - ./certs:/certs:ro
      - bus-c:/data

volumes:
  bus-a:
  bus-b:
  bus-c:
