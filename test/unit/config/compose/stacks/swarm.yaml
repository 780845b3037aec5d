# nodes: nats-1 nats-2 nats-3
services:
  nats:
    image: nats:2.10
    command: --cluster_name c1 --cluster nats://0.0.0.0:6222
    deploy: { replicas: 3, placement: { constraints: [node.role == worker] } }
