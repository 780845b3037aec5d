# refused: 6:28: deploy.placement is not done here
services:
  nats:
    image: nats:2.10
    command: --cluster_name c1 --cluster nats://0.0.0.0:6222
    deploy: { replicas: 3, placement: { constraints: [node.role == worker] } }
