# refused: 16:5: ui cannot be isolated: network_mode is service:kafka
services:
  kafka:
    image: apache/kafka:3.8.0
    ports: ["9092:9092"]
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
  schema-registry:
    image: example/schema-registry:7
    depends_on: [kafka]
  ui:
    image: example/kafka-ui
    environment:
      KAFKA_CLUSTERS_0_NAME: local
    network_mode: service:kafka
